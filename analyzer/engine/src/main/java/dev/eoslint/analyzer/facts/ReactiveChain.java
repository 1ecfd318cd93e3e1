package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a reactive chain does with the records that it receives. The model checker has no program
 * for it, so its losses are read off these facts.
 *
 * @param work its sends and effects, without those that deal with a failure
 * @param acknowledgments empty if the framework acknowledges the records
 * @param handlers from the inside out
 * @param detached the work that the chain starts and does not wait for
 * @param awaitsWork whether it waits for any work
 */
public record ReactiveChain(
    List<TracedStep> work,
    List<Acknowledgment> acknowledgments,
    List<Handler> handlers,
    List<Detached> detached,
    boolean awaitsWork,
    Wording wording) {

  /** Finds the losses of a chain, for the dialect that has described it. */
  public interface Judge {
    List<ProvenHarm> lossesOf(ReactiveChain chain);
  }

  /**
   * A call that acknowledges a record.
   *
   * @param merge the operator that merges its publisher into the chain
   * @param reorderedBy the operator that lets it overtake that of an earlier record
   */
  public record Acknowledgment(
      TracedStep step, Frame frame, Optional<Site> merge, Optional<Site> reorderedBy) {}

  /** Work, and the subscription or task that runs it. */
  public record Detached(TracedStep step, Site fork) {}

  /**
   * An operator that sees the failure of a record.
   *
   * @param covers whether the failure of a step reaches it
   * @param explanation the framework's words if it loses the record
   */
  public record Handler(
      Site function, Kind kind, Predicate<TracedStep> covers, Explanation explanation) {

    /** What it does with a failure. */
    public enum Kind {
      /** It lets the failure through and at most logs or acknowledges. */
      PASSES,
      RETRIES,
      /** It ends any failure and at most logs or acknowledges. */
      SWALLOWS,
      /** It does more, such as sending the record to a dead-letter topic. */
      HANDLES
    }
  }
}
