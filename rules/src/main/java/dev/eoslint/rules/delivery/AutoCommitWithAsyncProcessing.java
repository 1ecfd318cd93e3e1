package dev.eoslint.rules.delivery;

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
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.List;

/**
 * A rule that reports auto-commit of records that other threads process.
 *
 * <p>Source: {@code ConsumerCoordinator.maybeAutoCommitOffsetsAsync}, which {@code poll} calls: it
 * commits the position, whether the records before it are processed or not.
 */
@RuleInfo(
    name = "auto-commit-with-async-processing",
    title = "Offsets are committed while other threads process the records",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "only logging or a nonessential call is lost, or the code shows a precaution that eoslint could not confirm",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    evidence = {EvidenceClass.EARLY_COMMIT, EvidenceClass.PRECAUTION, EvidenceClass.UNCONFIRMED},
    tags = {"consumer", "offsets", "threads"})
@Needs(
    value = {FlowTrait.TRANSACTION, FlowTrait.EARLY_COMMIT},
    forInfos = FlowTrait.CONSUMER)
public final class AutoCommitWithAsyncProcessing implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return new ProvenHarms(application, ProvenHarm.Kind.HAND_OFF, ProvenHarm.Kind.OUT_OF_ORDER)
        .problems();
  }
}
