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
 * @param aborted the abort after which the consumer is past records that must be read again
 * @param rewound the abort after which the consumer was set back
 * @param positioned whether the consumer was set to a position since the poll
 * @param leftEarly the loop that sends results of them, when it was left before its end
 */
public record Round(
    Optional<ScopeFact> transaction,
    Outcome outcome,
    Optional<Site> committed,
    Optional<Site> aborted,
    Optional<Site> rewound,
    boolean positioned,
    Optional<Site> leftEarly) {

  /** What became of a transaction. */
  public enum Outcome {
    OPEN,
    COMMITTED,
    ABORTED
  }

  public static Round fresh() {
    return new Round(
        Optional.empty(),
        Outcome.OPEN,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty());
  }

  public Round in(ScopeFact scope) {
    return new Round(
        Optional.of(scope), Outcome.OPEN, committed, aborted, rewound, positioned, leftEarly);
  }

  public Round committedAt(Site site) {
    return new Round(
        transaction, outcome, Optional.of(site), aborted, rewound, positioned, leftEarly);
  }

  /** A consumer that was set back already stands where it should. */
  public Round abortedAt(Site site) {
    Optional<Site> abort = Optional.of(site);
    return new Round(
        transaction,
        Outcome.ABORTED,
        committed,
        positioned ? Optional.empty() : abort,
        positioned ? abort : Optional.empty(),
        positioned,
        leftEarly);
  }

  public Round succeeded() {
    return new Round(
        transaction,
        Outcome.COMMITTED,
        committed,
        Optional.empty(),
        rewound,
        positioned,
        leftEarly);
  }

  /** The close of the producer aborts the transaction. */
  public Round closed() {
    return new Round(
        transaction, Outcome.ABORTED, committed, aborted, rewound, positioned, leftEarly);
  }

  public Round setBack() {
    return new Round(
        transaction,
        outcome,
        committed,
        Optional.empty(),
        aborted.isPresent() ? aborted : rewound,
        true,
        Optional.empty());
  }

  public Round leftAt(Site loop) {
    return new Round(
        transaction, outcome, committed, aborted, rewound, positioned, Optional.of(loop));
  }

  /** Returns the transaction that certainly or perhaps does not commit what was polled. */
  public Optional<ScopeFact> uncommitted() {
    return transaction.filter(scope -> outcome != Outcome.COMMITTED && !positioned);
  }
}
