package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;

/** One step of a {@link FixIntent}, in terms of the model and not of a file's syntax. */
public sealed interface Change {

  /** Gives an existing setting another value. */
  record SetValue(Setting setting, String value) implements Change {}

  /**
   * Adds a setting that a configuration lacks.
   *
   * @param key Kafka's own key
   */
  record AddSetting(ClientConfig config, String key, String value) implements Change {}

  /**
   * Moves the value of a setting to another key.
   *
   * @param key Kafka's own key
   */
  record RenameKey(Setting setting, String key) implements Change {}

  /**
   * Adds one to an offset.
   *
   * @param creation where the {@code OffsetAndMetadata} is created
   */
  record IncrementOffset(Site creation) implements Change {}

  /**
   * Passes the current group metadata of the consumer that polls.
   *
   * @param call the call of {@code sendOffsetsToTransaction}
   */
  record UseGroupMetadata(Site call) implements Change {}

  /**
   * Appends the host name to a constant id.
   *
   * @param byFramework whether a framework reads the id, and so resolves placeholders in it
   * @param label what follows the host name, to tell apart the producers of one process; may be
   *     empty. An id that already differs between instances only gets the label
   * @param service what precedes the host name, to tell apart the services on one host; may be
   *     empty
   * @param placeholder how the framework reads the host name, with a default for machines without
   */
  record AppendHostName(
      TransactionalIdentity identity,
      boolean byFramework,
      String label,
      String service,
      String placeholder)
      implements Change {}
}
