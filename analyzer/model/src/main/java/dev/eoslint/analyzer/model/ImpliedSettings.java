package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * The defaults of a producer that its other settings replace, in every version.
 *
 * <p>Source: {@code ProducerConfig.postProcessParsedConfig}, and before 2.5 the constructor of
 * {@code KafkaProducer}.
 */
final class ImpliedSettings {

  private static final String ID = "transactional.id";
  private static final String IDEMPOTENCE = "enable.idempotence";

  private ImpliedSettings() {}

  /** Returns what holds for a key that neither the application nor its framework sets. */
  static Optional<Effective> of(Producer producer, ClientConfig config, String key) {
    if (config.mentions(key)
        || config.frameworkDefaults().stream().anyMatch(own -> own.key().equals(key))) {
      return Optional.empty();
    }
    boolean transactional = isTransactional(producer, config);
    boolean idempotent =
        config
            .lastSetting(IDEMPOTENCE)
            .map(set -> set.value().text().filter("true"::equalsIgnoreCase).isPresent())
            .orElse(transactional);
    if (key.equals(IDEMPOTENCE) && transactional) {
      return Optional.of(new Effective.DefaultApplies("true"));
    }
    return key.equals("acks") && idempotent
        ? Optional.of(new Effective.DefaultApplies("all"))
        : Optional.empty();
  }

  /** An id that no profile has as a setting is given in code, and so holds for all of them. */
  private static boolean isTransactional(Producer producer, ClientConfig config) {
    return !producer.identities().isEmpty()
        && (config.mentions(ID) || producer.configs().stream().noneMatch(any -> any.mentions(ID)));
  }
}
