package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * A send that is skipped when a store outside Kafka says that the record was already processed.
 *
 * @param site the send
 * @param check the call that consults the store
 * @param call class and method of the check: {@code "ProcessedEvents.existsById"}
 * @param mark the write that marks the record as processed
 * @param order when the mark becomes durable
 * @param path the calls that lead to the send from the scope or entry point, outermost first
 */
public record GuardedSend(
    Site site, Site check, String call, Site mark, Order order, List<CallStep> path)
    implements Action {

  public GuardedSend {
    path = List.copyOf(path);
  }

  /** When the mark becomes durable, relative to the send. */
  public enum Order {
    /** Before the record is handed to the producer. */
    BEFORE_SEND,
    /** After the send, while its Kafka transaction is still open. */
    BEFORE_KAFKA_COMMIT,
    /** At the end of a database transaction that also encloses the send. */
    WITH_ENCLOSING_DATABASE_COMMIT
  }
}
