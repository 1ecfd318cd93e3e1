package dev.eoslint.oracle.program;

/**
 * An output or effect at which each event of its share is meant to arrive once.
 *
 * @param name the topic, the table, or the path of the service without its slash
 */
public record Sink(String name, Kind kind, Share share) {

  /** Where the events arrive. */
  public enum Kind {
    TOPIC,
    TRANSACTIONAL_TOPIC,
    SERVICE,
    /** A table with a row for each arrival, unless its key absorbs it. */
    ROWS,
    /** A table with a balance for each event, to which each arrival adds. */
    BALANCES
  }

  /** The events that the program's branches on the data lead to a sink. */
  public enum Share {
    ALL,
    CHARGES,
    REFUNDS,
    /** Any event that has failed, and so none in particular. */
    FAILED;

    public boolean includes(Event event) {
      return this == ALL || this == FAILED || (this == CHARGES) == (event.amount() >= 0);
    }
  }
}
