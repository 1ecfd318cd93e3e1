package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * A Kafka transaction that the syntax shows. It supports no error and no verdict.
 *
 * @param site its begin, or the send that needs it
 * @param leftOpen whether its method leaves the commit to another
 * @param forwards whether that method only passes a begin on, so that its calls count as begins
 * @param effects those that are in no {@link TransactionScope}, as the producer was not followed
 */
public record EvidentTransaction(
    Site site,
    boolean bySend,
    boolean leftOpen,
    boolean forwards,
    Reach reach,
    List<Site> sends,
    List<Effect> effects) {
  /** Whether the analysis has run it. */
  public enum Reach {
    RUN,
    /** Its bean or a flag is off. */
    SWITCHED_OFF,
    /** Its method is private, and nothing calls it. */
    UNCALLED,
    /** It was not reached, and its code holds no call but those of the producer. */
    ONLY_SENDS,
    UNREACHED
  }

  /** Copies the lists. */
  public EvidentTransaction {
    sends = List.copyOf(sends);
    effects = List.copyOf(effects);
  }
}
