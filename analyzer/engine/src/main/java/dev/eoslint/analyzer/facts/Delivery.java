package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;

/**
 * How a container delivers records to a listener and commits their offsets.
 *
 * @param transactional whether the offset is committed in a Kafka transaction
 * @param ordersAcknowledgments whether it may hold an offset back until all earlier ones are
 *     acknowledged
 * @param awaitsResult whether the listener returns a future that the container waits for
 * @param proxyFork what runs the listener method itself on another thread
 * @param errorHandler what takes the exceptions of the listener, if it is known to end them
 * @param batchElement the type of the records, if the listener gets a whole poll as a list
 * @param wording how the framework explains the mistakes of this listener
 */
public record Delivery(
    Site listener,
    boolean transactional,
    Commit commit,
    boolean ordersAcknowledgments,
    boolean awaitsResult,
    Optional<Site> proxyFork,
    Optional<ErrorHandler> errorHandler,
    Optional<JavaType> batchElement,
    Wording wording) {

  /** When the offset is committed. */
  public enum Commit {
    ON_RETURN,
    /** After the listener has returned, if it has acknowledged the record. */
    ON_ACKNOWLEDGMENT,
    /** During the call that acknowledges the record. */
    IMMEDIATELY
  }

  /** An error handler after which the container moves on to the next record. */
  public record ErrorHandler(Site site, FailureHandler means, boolean afterRollback) {}
}
