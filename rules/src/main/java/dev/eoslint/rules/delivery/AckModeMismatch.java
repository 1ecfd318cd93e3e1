package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.AcknowledgmentMismatch;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports listeners that do not fit the acknowledgment mode of their container.
 *
 * <p>Source: {@code KafkaMessageListenerContainer.ackCurrent} and {@code
 * MessagingMessageListenerAdapter.checkAckArg}.
 */
@RuleInfo(
    name = "ack-mode-mismatch",
    title = "Listener does not fit the acknowledgment mode",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the listener never acknowledges, and the run is not strict",
    confidence = Confidence.MEDIUM,
    tags = {"consumer", "offsets"})
@Needs(FlowTrait.POLL_LOOP)
public final class AckModeMismatch implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Stream.concat(
            mismatches(application),
            application
                .hazards(DeliveryHazard.ManualModeWithAutoCommit.class)
                .map(AckModeMismatch::withAutoCommit))
        .toList();
  }

  /** One setting cures all listeners of a factory that get no Acknowledgment. */
  private static Stream<Problem> mismatches(KafkaApplication application) {
    return application
        .hazards(AcknowledgmentMismatch.class)
        .map(each -> problem(each).withCause(causeOf(each)));
  }

  private static Object causeOf(AcknowledgmentMismatch mismatch) {
    String module = mismatch.site().file().replaceFirst("(^|/)src/.*", "");
    return mismatch.manual() ? mismatch : List.of(module, mismatch.mode(), mismatch.setting());
  }

  private static Problem problem(AcknowledgmentMismatch mismatch) {
    Problem problem =
        mismatch.manual() ? neverAcknowledges(mismatch) : getsNoAcknowledgment(mismatch);
    return mismatch
        .setting()
        .map(setting -> problem.withRelated(setting, "determines the ack mode"))
        .orElse(problem);
  }

  private static Problem neverAcknowledges(AcknowledgmentMismatch mismatch) {
    return new HazardText(
            "Listener never acknowledges its records, but the ack mode is %s."
                .formatted(mismatch.mode()),
            "Its offsets are never committed, so each restart or rebalance processes the records"
                + " again or, with auto.offset.reset=latest, skips those that are not processed yet.",
            "Take an Acknowledgment parameter and call acknowledge() when the record has been processed.")
        .at(mismatch)
        .withEvidence(EvidenceClass.RISK);
  }

  private static Problem getsNoAcknowledgment(AcknowledgmentMismatch mismatch) {
    String setting =
        mismatch.ownFactory()
            ? "call getContainerProperties().setAckMode(AckMode.MANUAL) on the container factory"
            : "set spring.kafka.listener.ack-mode to manual";
    return new HazardText(
            "Listener takes an Acknowledgment, but the ack mode is %s.".formatted(mismatch.mode()),
            "The container passes one only in the manual modes. Every record fails before the listener runs, and the default error handler then skips it.",
            "Remove the parameter. Or, if all listeners of the factory acknowledge and auto-commit is off, %s."
                .formatted(setting))
        .at(mismatch);
  }

  private static Problem withAutoCommit(DeliveryHazard.ManualModeWithAutoCommit conflict) {
    return Problem.at(
            conflict.site(),
            "Auto-commit is on, but the ack mode is %s.".formatted(conflict.mode()))
        .withWhy("The container rejects the combination and does not start.")
        .withFix("Set this value to false.")
        .withRelated(conflict.listener(), "the listener");
  }
}
