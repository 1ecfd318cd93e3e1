package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transactions that frameworks hold open around some code.
 *
 * @param kafka the Kafka transactions, outermost first
 * @param boundary the innermost other boundary
 * @param kafkaEndsFirst whether a Kafka transaction was opened inside that boundary
 */
public record Transactions(
    List<ScopeFact> kafka, Optional<TransactionBoundary> boundary, boolean kafkaEndsFirst) {

  public static Transactions around(Frame frame) {
    List<ScopeFact> kafka = new ArrayList<>();
    Optional<TransactionBoundary> boundary = Optional.empty();
    boolean kafkaEndsFirst = false;
    for (Frame.EnclosingScope scope : frame.scopes()) {
      if (scope instanceof ScopeFact transaction) {
        kafka.add(transaction);
        kafkaEndsFirst = boundary.isPresent();
      } else if (scope instanceof TransactionBoundary other) {
        boundary = Optional.of(other);
        kafkaEndsFirst = false;
      }
    }
    return new Transactions(List.copyOf(kafka), boundary, kafkaEndsFirst);
  }

  /** Returns the open database transaction. */
  public Optional<TransactionBoundary> database() {
    return inside(TransactionBoundary.Kind.DATABASE);
  }

  /** Returns the innermost boundary if it is of this kind. */
  public Optional<TransactionBoundary> inside(TransactionBoundary.Kind kind) {
    return boundary.filter(innermost -> innermost.kind() == kind);
  }

  /** Returns whether the database transaction has ended, but is still bound to the thread. */
  public boolean isFinished() {
    return inside(TransactionBoundary.Kind.COMMITTED).isPresent()
        || inside(TransactionBoundary.Kind.COMPLETED).isPresent();
  }

  /** Returns whether only Kafka transactions are open. */
  public boolean isKafkaAlone() {
    return !kafka.isEmpty() && boundary.isEmpty();
  }

  /** Returns whether no transaction of any kind is bound to the thread. */
  public boolean isNone() {
    return kafka.isEmpty()
        && (boundary.isEmpty() || inside(TransactionBoundary.Kind.SUSPENDED).isPresent());
  }
}
