package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm.Kind;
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

/** Reports a duplicate check or idempotency key that drops work which has never been done. */
@RuleInfo(
    name = "duplicate-check-skips-work",
    title = "Duplicate check skips an unprocessed record",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the loss depends on code or a condition that was not checked",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    evidence = {EvidenceClass.CONDITION, EvidenceClass.UNCONFIRMED},
    tags = {"consumer", "effects", "idempotency"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.CONSUMER)
public final class DuplicateCheckSkipsWork implements Rule {
  @Override
  public List<Problem> judge(KafkaApplication application) {
    return new ProvenHarms(
            application,
            Kind.MARKED_EARLY,
            Kind.SHARED_KEY,
            Kind.SHARED_INBOX_ID,
            Kind.INVERTED_CHECK)
        .problems();
  }
}
