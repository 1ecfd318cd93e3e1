package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the losses of a poll loop that are a specific misuse of the consumer, such as polling
 * on after an aborted transaction without a seek. Each has a model fact and a rule of its own,
 * which take the place of the general finding on a loss.
 */
record LoopFaults(FlowCode code, PollLoop loop, Search search) {
  /** A seek is no cure here: the closed producer cannot send the records again. */
  private static final Explanation CLOSED =
      Explanation.ofFix("After closing the producer, rethrow and stop without committing offsets.")
          .withMessage(
              "The producer is closed with its transaction uncommitted, but the consumer goes on.");

  /** Returns the {@link PollingFault} or {@link AheadOffsets} that a violation is. */
  Optional<Record> of(Violation violation) {
    if (violation.cause() == Cause.NOT_REWOUND
        && !code.has(event -> event.calls("seek", "seekToEnd"))) {
      boolean closes =
          code.has(event -> event.calls("close") && event.site().equals(violation.site()));
      return Optional.of(
          new PollingFault(
              PollingFault.Kind.POLLS_ON_AFTER_ABORT,
              violation.site(),
              violation.other(),
              loop.poll().frame().path(),
              closes ? CLOSED : Explanation.NONE,
              /* afterCommit= */ false));
    } else if (code.isTransactional()) {
      return commitOutsideLoop(violation).or(() -> earlyExit(violation));
    }
    return violation.cause() == Cause.UNPROCESSED
            && code.trace().meanings().isDropped(violation.other())
        ? fault(PollingFault.Kind.COMMITS_DISCARDED_RECORDS, violation, violation.step().path())
        : Optional.empty();
  }

  private static Optional<Record> fault(
      PollingFault.Kind kind, Violation violation, List<CallStep> path) {
    return Optional.of(new PollingFault(kind, violation.site(), violation.other(), path));
  }

  /** The consumer commits in its rebalance listener or after the loop. */
  private Optional<Record> commitOutsideLoop(Violation violation) {
    Optional<Event> begin = code.events(event -> event.calls("beginTransaction")).findFirst();
    Optional<Step> commit = search.consumerCommitOutsideLoop(violation);
    if (begin.isEmpty() || commit.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new PollingFault(
            PollingFault.Kind.COMMITS_UNCOMMITTED,
            violation.site(),
            begin.get().site(),
            commit.get().path()));
  }

  /** The loop over the records ends early, and the offsets of the whole poll are sent. */
  private Optional<Record> earlyExit(Violation violation) {
    Optional<Site> overRecords =
        code.events(event ->
                violation.cause() == Cause.UNPROCESSED && search.isAt(violation.step(), event))
            .flatMap(event -> event.frame().loops().stream())
            .filter(each ->
                each.contains(violation.other()) && !loop.poll().frame().loops().contains(each))
            .findFirst();
    Optional<Event> offsets =
        code.events(event ->
                event.calls("sendOffsetsToTransaction") && event.site().equals(violation.site()))
            .findFirst();
    if (overRecords.isEmpty() || offsets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new AheadOffsets(
            AheadOffsets.Kind.LOOP_LEFT_EARLY,
            violation.site(),
            overRecords.get(),
            offsets.get().frame().path(),
            Explanation.NONE));
  }
}
