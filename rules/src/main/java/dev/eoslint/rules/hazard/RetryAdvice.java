package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RetryContext;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rewords the problem of a lost record where the {@link RetryContext} makes the usual advice wrong.
 */
record RetryAdvice(List<RetryContext> contexts) {
  static RetryAdvice of(KafkaApplication application) {
    return new RetryAdvice(
        application.flows().stream().map(flow -> flow.review().retries()).toList());
  }

  Problem fit(Problem problem, DeliveryHazard.ProvenHarm harm) {
    return switch (harm.kind()) {
      case SEND_SKIPPED -> afterRemoval(problem, harm.other(), harm, "this send");
      case MARKED_EARLY -> afterRemoval(problem, harm.site(), harm, "its remaining work");
      case SWALLOWED, SWALLOWED_IN_TRANSACTION -> inLoop(problem);
      default -> problem;
    };
  }

  private Problem inLoop(Problem problem) {
    return contexts.stream()
            .flatMap(context -> context.handlersInLoops().stream())
            .anyMatch(problem.site()::contains)
        ? problem
            .withoutSnippet()
            .withFix(
                "Send the failed element to a topic from which it is retried alone, and go on with the loop. Retrying the whole record would repeat the call for the earlier elements.")
        : problem;
  }

  /** A retry cannot work "on every delivery" if the data for that is gone. */
  private Problem afterRemoval(
      Problem problem, Site lookup, DeliveryHazard.ProvenHarm harm, String work) {
    return contexts.stream()
        .flatMap(context -> Stream.ofNullable(context.removals().get(lookup)))
        .findFirst()
        .map(
            removal ->
                Problem.at(
                        problem.site(),
                        "A retry skips %s, because the first attempt has removed the entry that it looks up."
                            .formatted(work))
                    .withWhy(
                        "A failure does not put the entry back, so the record is committed without its output.")
                    .withFix(
                        "Only read the entry here, and remove it once the record is committed, as in a listener on the output topic. An entry of a cache can expire instead.")
                    .withRelated(lookup, "looks the entry up")
                    .withRelated(removal, "removes the entry")
                    .withPath(harm.path()))
        .orElse(problem);
  }
}
