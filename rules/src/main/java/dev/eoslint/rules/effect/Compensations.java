package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.List;

/**
 * Allows for a catch block that undoes a request. With a key alone, the receiver would drop the
 * retry of a request that has been undone.
 */
record Compensations(List<RetryContext.Compensation> all) {
  private static final String MOVE =
      "If the catch block undoes the request, first move that to the handler of dead letters, since a key would have the retry of an undone request dropped. Then send an idempotency key that the receiver deduplicates on.";

  static Compensations of(KafkaApplication application) {
    return new Compensations(
        application.flows().stream()
            .flatMap(flow -> flow.retries().compensations().stream())
            .toList());
  }

  /** Returns the {@code usual} fix for a request, unless it is undone or undoes another. */
  SuggestedFix fixFor(Effect call, SuggestedFix usual) {
    boolean paired =
        all.stream()
            .anyMatch(each ->
                each.undo().equals(call.site()) || each.request().site().equals(call.site()));
    return paired ? SuggestedFix.of(MOVE) : usual;
  }

  /** Returns the problems, of which those that only undo a request are infos. */
  List<Problem> weigh(List<Problem> problems) {
    return problems.stream().map(this::weigh).toList();
  }

  private Problem weigh(Problem problem) {
    List<Effect> undone =
        all.stream()
            .filter(each -> each.undo().equals(problem.site()))
            .map(RetryContext.Compensation::request)
            .toList();
    // While each attempt makes the request anew, which is reported, each has to undo its own.
    // Two requests of a general client, such as a RestTemplate, may well go to different services.
    return !undone.isEmpty()
            && undone.stream()
                .allMatch(request ->
                    request.isUnguarded()
                        && (request.basis() == Effect.Basis.CODE
                            || request.basis() == Effect.Basis.IGNORED_KEY)
                        && request.declarableType().isPresent())
        ? problem
            .withSeverity(Severity.INFO)
            .withWhy(problem.why() + " It may only undo a request of the same attempt.")
        : problem;
  }
}
