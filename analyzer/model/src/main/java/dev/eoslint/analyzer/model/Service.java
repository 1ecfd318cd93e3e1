package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * What other repositories need to know of the clients of one module.
 *
 * @param module its folder; empty for the root
 * @param names what its build and its configuration call it; can be empty
 * @param deployed whether a deployment file or the settings run it
 */
public record Service(
    String module,
    List<String> names,
    boolean deployed,
    List<Write> writes,
    List<Read> reads,
    List<Id> ids) {

  /** Copies the lists. */
  public Service {
    names = List.copyOf(names);
    writes = List.copyOf(writes);
    reads = List.copyOf(reads);
    ids = List.copyOf(ids);
  }

  /** How well a topic or an id is known. */
  public enum Naming {
    /** The text is the name. */
    CONSTANT,
    /** The text is the default of a placeholder. */
    DEFAULT,
    /** The text has placeholders for what is not known, and equals no other name. */
    OPEN
  }

  /** The isolation level of a consumer. */
  public enum Isolation {
    READ_COMMITTED,
    READ_UNCOMMITTED,
    UNKNOWN
  }

  /** A topic that it writes, at one of the sends. */
  public record Write(
      String topic, Naming naming, boolean transactional, Servers servers, Site site) {}

  /**
   * A topic that it reads.
   *
   * @param group the group id; empty if it is not known
   * @param pipelines the ids of the pipelines that get the records
   * @param site where the isolation level is set, or is missing
   */
  public record Read(
      String topic,
      Naming naming,
      String group,
      Isolation isolation,
      Servers servers,
      List<String> pipelines,
      Site site) {

    /** Copies the ids. */
    public Read {
      pipelines = List.copyOf(pipelines);
    }
  }

  /**
   * A transactional id.
   *
   * @param production false if only development, or an example, runs with it
   */
  public record Id(
      String text, Naming naming, Kind kind, boolean production, Servers servers, Site site) {

    /** Returns what others may learn of an identity. */
    public static Id of(Producer producer, TransactionalIdentity identity) {
      Kind kind = identity.prefix() ? Kind.PREFIX : Kind.ID;
      return new Id(
          identity.value().display(),
          identity.value().text().filter(text -> !text.isBlank()).isPresent()
              ? Naming.CONSTANT
              : Naming.OPEN,
          producer.framework().takesCheckpoints() ? Kind.JOB_PREFIX : kind,
          Environments.holdsInProduction(producer, identity)
              && !Environments.isOnlyShown(producer.module()),
          Servers.of(producer),
          identity.site());
    }

    /** Returns whether the producers of the two fence each other, unless their clusters differ. */
    public boolean collidesWith(Id other) {
      return text.equals(other.text)
          && kind == other.kind
          && naming == Naming.CONSTANT
          && other.naming == Naming.CONSTANT
          && production
          && other.production
          && !servers.shareNoneWith(other.servers);
    }

    /** What the coordinator gets. Each framework builds its ids from a prefix in its own way. */
    public enum Kind {
      ID,
      PREFIX,
      JOB_PREFIX
    }
  }
}
