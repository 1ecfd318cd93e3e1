package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Stake;
import java.util.Optional;

/**
 * A reason to report a record loss with a lower severity, such as that only a metric is lost or
 * that the code has retried first. If several hold, the first counts.
 */
enum Discount {
  /** The pipeline does nothing with its records but log them. */
  ONLY_LOGGED(Stake.SLIGHT, "As far as eoslint can see, the code only logs its records."),
  /** What is lost is a call without source that may only compute a value. */
  COMPUTATION(Stake.SLIGHT, "It only matters if '%s' writes to another system."),
  /** No outage can reach the handler. */
  LOCAL_FAILURE(Stake.SLIGHT, "It only matters if a call in the try reaches another system."),
  /** The loss rests on an assumption, and no suspect shows it in the code. */
  NOT_EVIDENT(Stake.SLIGHT),
  /** A call without source that comes after the work and its commit only tells someone of it. */
  AFTER_THE_WORK(Stake.SLIGHT),
  /** The code retries the work before it gives up. */
  RETRIED(Stake.SLIGHT),

  /**
   * The framework's default error handler skips a dead letter, side work, or a call that may be
   * local.
   */
  BEARABLE_DEFAULT(Stake.SLIGHT),
  /**
   * Code that only sends has no offset to commit, and nothing else takes its record for delivered.
   */
  NOT_RELIED_ON(Stake.SLIGHT),
  /** Only a metric, a cache entry or a notification beside the main work is lost. */
  SIDE_WORK(Stake.SIDE_WORK),
  /** With {@code acks=0}, the author has chosen not to learn of a lost send. */
  NO_ACKS(Stake.DELIBERATE);

  private final Stake stake;
  private final String condition;

  Discount(Stake stake) {
    this(stake, "");
  }

  Discount(Stake stake, String condition) {
    this.stake = stake;
    this.condition = condition;
  }

  Stake stake() {
    return stake;
  }

  /** Returns the sentence that tells the user when the loss of {@code call} matters after all. */
  Optional<String> conditionFor(String call) {
    return condition.isEmpty() ? Optional.empty() : Optional.of(condition.replace("%s", call));
  }
}
