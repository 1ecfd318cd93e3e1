package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.Optional;

/**
 * Says how a retry gets past a duplicate check that cannot commit together with its effect: after a
 * failure of a later call, or only after a crash.
 */
record LateMarks(FlowCode code, Search search) {
  void addTo(FlowFacts flows) {
    search
        .violations()
        .filter(repetition ->
            repetition.cause() == Violation.Cause.MARKED_LATE
                && !repetition.isOfSend()
                && !search.defeatsGuard(repetition))
        .forEach(repetition ->
            code.events(event -> search.isAt(repetition.step(), event))
                .forEach(event ->
                    flows.guards(event.site(), event.frame().path(), flawOf(repetition, event))));
  }

  private IdempotencyEvidence flawOf(Violation repetition, Event call) {
    Optional<String> failing =
        repetition.followsFailure()
            ? Optional.of("a later call")
            : Optional.of("the call for a later element").filter(any -> runsForEachElement(call));
    return failing
        .filter(any -> repetition.doubt().isEmpty())
        .map(later ->
            new IdempotencyEvidence(
                repetition.other(),
                "the duplicate check lets the retry pass if %s fails".formatted(later),
                false,
                IdempotencyEvidence.Kind.LATER_FAILURE))
        .orElseGet(() ->
            new IdempotencyEvidence(
                repetition.site(),
                "the duplicate check lets a retry pass until the record is stored as processed",
                false,
                IdempotencyEvidence.Kind.LATE_MARK));
  }

  /**
   * The search fails only the first round of a loop. If nothing in the loop checks, stores or
   * catches, a later round repeats the earlier ones.
   */
  private boolean runsForEachElement(Event call) {
    return call.frame().handled().isEmpty()
        && call.frame()
            .innermost(Frame.Iteration.class)
            .map(Frame.Iteration::loop)
            .filter(loop ->
                code.trace()
                    .meanings()
                    .accesses()
                    .noneMatch(access ->
                        loop.contains(access.site())
                            || access.path().stream().anyMatch(step -> loop.contains(step.site()))))
            .isPresent();
  }
}
