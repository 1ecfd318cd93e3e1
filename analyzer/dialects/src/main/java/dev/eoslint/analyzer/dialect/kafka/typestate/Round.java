package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * What happened to polled records.
 *
 * @param transaction the transaction that processes them
 * @param outcome what became of that transaction
 * @param committed a commit of the consumer itself
 * @param aborted whether a transaction with them has been aborted and none has committed since
 * @param positioned whether the consumer was set to a position since the poll
 */
public record Round(
    Optional<ScopeFact> transaction,
    Outcome outcome,
    Optional<Site> committed,
    boolean aborted,
    boolean positioned) {

  /** What became of a transaction. */
  public enum Outcome {
    OPEN,
    COMMITTED,
    ABORTED
  }

  public static Round fresh() {
    return new Round(Optional.empty(), Outcome.OPEN, Optional.empty(), false, false);
  }

  public Round in(ScopeFact scope) {
    return new Round(Optional.of(scope), Outcome.OPEN, committed, aborted, positioned);
  }

  public Round committedAt(Site site) {
    return new Round(transaction, outcome, Optional.of(site), aborted, positioned);
  }

  public Round abort() {
    return new Round(transaction, Outcome.ABORTED, committed, true, positioned);
  }

  public Round succeeded() {
    return new Round(transaction, Outcome.COMMITTED, committed, aborted && positioned, positioned);
  }

  /** The close of the producer aborts the transaction. */
  public Round closed() {
    return new Round(transaction, Outcome.ABORTED, committed, aborted, positioned);
  }

  public Round setBack() {
    return new Round(transaction, outcome, committed, aborted, true);
  }
}
