package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import java.util.List;
import java.util.Set;

/**
 * Completes the advice to give a container a transaction. A mark that follows the send today would
 * then commit before it, so the listener's duplicate check would skip the send after an abort.
 */
public final class CheckedListeners {
  private static final Set<IdempotencyEvidence.Kind> CHECKS =
      Set.of(
          IdempotencyEvidence.Kind.DUPLICATE_CHECK,
          IdempotencyEvidence.Kind.LATER_FAILURE,
          IdempotencyEvidence.Kind.LATE_MARK,
          IdempotencyEvidence.Kind.UNCONFIRMED_CHECK,
          IdempotencyEvidence.Kind.REFUTED_CHECK);

  private final boolean present;

  /** Looks for a listener that has such a check and makes one of the sends. */
  public CheckedListeners(List<Site> sends, KafkaApplication application) {
    this.present =
        application.flows().stream()
            .filter(
                flow -> flow.outputs().stream().map(Flow.Output::site).anyMatch(sends::contains))
            .filter(flow -> isUnmanaged(flow, application))
            .flatMap(flow -> flow.effects().stream())
            .flatMap(each -> each.effect().evidence().stream())
            .anyMatch(evidence -> CHECKS.contains(evidence.kind()));
  }

  /** Returns the sentence that has to begin the fix; empty without such a listener. */
  public String firstStep() {
    return present ? "First have the duplicate check resend stored output. " : "";
  }

  /** Returns the problem with the reason for that step. */
  public Problem explain(Problem problem) {
    return present
        ? problem.withWhy(
            problem.why()
                + " Once the container has a transaction, the duplicate check commits before Kafka, so a retry must send again.")
        : problem;
  }

  private static boolean isUnmanaged(Flow flow, KafkaApplication application) {
    return application.pipelines().stream()
        .anyMatch(each -> each.entry().equals(flow.entry()) && each.unmanaged().isPresent());
  }
}
