package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * One way in which a transaction ends, or is left without an end.
 *
 * @param outcome what becomes of it
 * @param site the call that ends it; for a transaction that is left open the begin of the next one,
 *     if one follows
 * @param caught the handler that the way leads through after something failed
 * @param owned whether the producer is seen to be created, and does not come from outside
 * @param livesOn whether the producer is used further, as far as the sources show
 * @param proof how far it is proven that a run ends the transaction in this way
 * @param calledAgain whether a framework calls the code again, which then begins on this producer
 */
public record TransactionEnd(
    Outcome outcome,
    Optional<Site> site,
    Optional<ProducerState.Caught> caught,
    boolean owned,
    boolean livesOn,
    Proof proof,
    boolean calledAgain) {

  /** Creates an end that was seen to happen. */
  public TransactionEnd(
      Outcome outcome,
      Optional<Site> site,
      Optional<ProducerState.Caught> caught,
      boolean owned,
      boolean livesOn) {
    this(outcome, site, caught, owned, livesOn, Proof.COMPLETE, false);
  }

  /** Returns this end with another proof. */
  public TransactionEnd with(Proof other) {
    return new TransactionEnd(outcome, site, caught, owned, livesOn, other, calledAgain);
  }

  /** What becomes of a transaction. */
  public enum Outcome {
    /** It is committed. */
    COMMITTED,
    /** It is aborted. */
    ABORTED,
    /** The producer is closed, which aborts it. */
    CLOSED,
    /** Another transaction is begun although it is open. */
    BEGUN_AGAIN,
    /** The code ends normally, and it is open. */
    LEFT_OPEN,
    /** An exception leaves the code, and it is open. */
    LEFT_BY_EXCEPTION,
    /** A {@code throw} statement leaves the code, and it is open. */
    LEFT_BY_THROW,
    /** The producer is closed although nothing failed, and the code ends normally. */
    DISCARDED
  }
}
