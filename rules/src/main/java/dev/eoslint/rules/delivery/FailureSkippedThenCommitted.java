package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ContainerDefaults;
import dev.eoslint.rules.hazard.ListenerProblems;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule that reports handlers that only report the failure of a record whose offset is committed
 * later.
 *
 * <p>Source: {@code KafkaConsumer.commitSync()} and {@code
 * ConsumerCoordinator.maybeAutoCommitOffsetsAsync}: both commit the position, whatever became of
 * the records before it.
 */
@RuleInfo(
    name = "failure-skipped-then-committed",
    title = "Failed record is skipped",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "only a nonessential call such as an alert is lost, the record is skipped after retries, or the code shows a precaution that eoslint could not confirm; or the run is not strict, and a transactional pipeline loses only such a call",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    evidence = {
      EvidenceClass.ERROR_HANDLER,
      EvidenceClass.SWALLOWED_FAILURE,
      EvidenceClass.SWALLOWED_SEND,
      EvidenceClass.CONDITION,
      EvidenceClass.PRECAUTION,
      EvidenceClass.UNKNOWN_CALL,
      EvidenceClass.UNCONFIRMED,
      // This rule also reports lost side work, whatever the cause.
      EvidenceClass.UNCHECKED_SEND,
      EvidenceClass.EARLY_COMMIT
    },
    tags = {"consumer", "offsets", "failures"})
@Needs(
    value = {FlowTrait.TRANSACTION, FlowTrait.EARLY_COMMIT},
    forInfos = FlowTrait.CONSUMER)
public final class FailureSkippedThenCommitted implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> all =
        new ProvenHarms(
                application,
                ProvenHarm.Kind.COMMIT_AFTER_FAILURE,
                ProvenHarm.Kind.SECONDARY_LOST,
                ProvenHarm.Kind.SWALLOWED,
                ProvenHarm.Kind.SWALLOWED_IN_DRAIN,
                ProvenHarm.Kind.NOT_RECOVERED,
                ProvenHarm.Kind.FAILED_ITEMS,
                ProvenHarm.Kind.IGNORED_STATUS)
            .problems();
    return Stream.of(
            ListenerProblems.oncePerDefault(all, application),
            ContainerDefaults.of(ContainerDefault.Behavior.DROPS_AFTER_RETRIES, application),
            ContainerDefaults.of(ContainerDefault.Behavior.DROPS_AFTER_ROLLBACKS, application))
        .flatMap(List::stream)
        .toList();
  }
}
