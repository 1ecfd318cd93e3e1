package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A step that treats a record as delivered, so that nothing sends it again if it was lost.
 *
 * @param send the send
 * @param producer where its producer is created; empty if it is injected or passed in
 * @param site the step
 * @param kind what the step does
 */
public record DeliveryDependency(Site send, Optional<Site> producer, Site site, Kind kind) {
  /** What depends on the delivery. */
  public enum Kind {
    /** The code commits the offset of the input record. */
    OFFSET_COMMIT("the input offset is committed"),
    /** The consumer or its container moves on past the input record. */
    CONSUMED_INPUT("the input record counts as processed"),
    /** The code writes to a database after the send. */
    DATABASE_WRITE("the database is updated"),
    /** The code acknowledges a message of another broker after the send. */
    ACKNOWLEDGMENT("the input message is acknowledged"),
    /** The send waits for the broker, so that its caller can rely on it. */
    CONFIRMATION("assumes that the record is stored"),
    /** The send serves a request to change something, which is answered afterward. */
    RESPONSE("the request succeeds");

    private final String clause;

    Kind(String clause) {
      this.clause = clause;
    }

    /** Returns what happens, for messages. */
    public String clause() {
      return clause;
    }
  }
}
