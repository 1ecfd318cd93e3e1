package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words the fixes that are only right if the author does not mean to give the work up. Such a fix
 * names that condition first, and says what a retry of the record would then do.
 */
public record IntentFixes(KafkaApplication application) {

  private static final String IGNORED_FAILURE =
      "If this failure may be ignored, suppress this finding.";

  /**
   * Returns the problem of a catch block in code that consumes nothing, so that nothing retries.
   */
  public static Problem ofCatch(Problem problem) {
    return problem.unless(IGNORED_FAILURE, "");
  }

  /** Returns the problem of a harm, unchanged unless its fix depends on intent. */
  Problem addTo(Problem problem, ProvenHarm harm) {
    return conditionOf(harm)
        .map(condition ->
            RetryFixes.of(application).inLoop(harm).isPresent()
                ? problem.unless(condition, "")
                : withRetry(problem, condition, harm))
        .orElse(problem);
  }

  private static Optional<String> conditionOf(ProvenHarm harm) {
    return switch (harm.kind()) {
      case SWALLOWED, SWALLOWED_IN_TRANSACTION ->
          harm.context(FailureHandler.class).orElse(FailureHandler.CATCH) == FailureHandler.CATCH
              ? Optional.of(IGNORED_FAILURE)
              : Optional.empty();
      case SECONDARY_LOST -> Optional.of("If the work is best effort, suppress this finding.");
      case HAND_OFF, OUT_OF_ORDER ->
          Optional.of(
              "If the task may be lost, suppress this finding; if it is slow, delayed or batched, queue it in a table.");
      case EARLY_COMMIT ->
          Optional.of("If a lost record is better than a repeated one, suppress this finding.");
      default -> Optional.empty();
    };
  }

  private Problem withRetry(Problem problem, String condition, ProvenHarm harm) {
    List<Flow> flows =
        application.flows().stream()
            .filter(flow -> flow.reached().stream().anyMatch(code -> code.contains(harm.site())))
            .toList();
    Optional<Effect> repeated =
        flows.stream()
            .flatMap(flow -> flow.effects().stream())
            .map(Flow.SideEffect::effect)
            .filter(Effect::isUnguarded)
            .min(Comparator.comparing(Effect::site));
    Optional<Site> event = first(flows, it -> it.failureEvents().get(harm.site()));
    List<String> why = new ArrayList<>(List.of(problem.why()));
    repeated.ifPresent(call ->
        why.add(
            "A retry would repeat '%s' at %s, which has no idempotency key."
                .formatted(call.call(), call.site().briefly())));
    boolean mayRepeat = repeated.isEmpty() && flows.stream().anyMatch(IntentFixes::mayRepeatWork);
    if (mayRepeat) {
      why.add("A retry would repeat all calls for the record, and not all are known to be safe.");
    }
    if (harm.kind() == ProvenHarm.Kind.SWALLOWED_IN_TRANSACTION) {
      why.add(
          "After a rethrow, every consumer of the output needs read_committed, or it gets the aborted sends too.");
    }
    event.ifPresent(send ->
        why.add(
            "A rethrow would abort the send at %s, so that event must be sent after the last attempt instead."
                .formatted(send.briefly())));
    first(flows, it -> it.outerHandlers().get(harm.site()))
        .ifPresent(outer ->
            why.add(
                "The catch block at %s would take a rethrown exception and skip all that follows, so it must rethrow too."
                    .formatted(outer.briefly())));
    String first =
        event.isPresent()
            ? "move the failure event, then "
            : repeated.isPresent() || mayRepeat ? "make a retry idempotent, then " : "";
    return problem.withWhy(String.join(" ", why)).unless(condition, first);
  }

  /** Returns whether a flow makes a call of which it is not known what a retry does. */
  private static boolean mayRepeatWork(Flow flow) {
    return Stream.concat(
            Stream.of(flow.grounds(), flow.unseenWork()),
            flow.effects().stream().map(Flow.SideEffect::grounds))
        .flatMap(grounds -> grounds.gaps().stream())
        .anyMatch(gap -> gap.doubt() != Grounds.Doubt.LOSS);
  }

  private static Optional<Site> first(
      List<Flow> flows, Function<RetryContext, @Nullable Site> place) {
    return flows.stream()
        .flatMap(flow -> Stream.ofNullable(place.apply(flow.retries())))
        .min(Comparator.naturalOrder());
  }
}
