package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.DeliveryHazard.ContainerDefault;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ContainerDefaults;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports poll loops that continue after an abort without rewinding the consumer.
 *
 * <p>Source: {@code KafkaConsumer}, whose position an abort does not change.
 */
@RuleInfo(
    name = "abort-without-rewind",
    title = "Aborted batch is skipped",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the loop seeks back, but not on every path or not to all aborted records",
    infoIf =
        "code that is not in the sources may seek back, or a listener container only skips the records of a fenced transaction",
    evidence = {EvidenceClass.UNCONFIRMED, EvidenceClass.UNPROVEN},
    confidence = Confidence.HIGH,
    showsFailure = true,
    tags = {"consumer", "transactions", "offsets"})
@Needs(FlowTrait.TRANSACTION)
public final class AbortWithoutRewind implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>(ofLoopsWithoutSeek(application));
    problems.addAll(new ProvenHarms(application, ProvenHarm.Kind.NOT_REWOUND).problems());
    problems.addAll(
        ContainerDefaults.of(ContainerDefault.Behavior.SKIPS_FENCED_RECORDS, application));
    return problems;
  }

  private static List<Problem> ofLoopsWithoutSeek(KafkaApplication application) {
    return application.protocol().pollingFaults(PollingFault.Kind.POLLS_ON_AFTER_ABORT).stream()
        .map(fault -> problem(fault).withProof(proofOfNextRound(fault.site(), application)))
        .toList();
  }

  /**
   * The search has found the path, but it takes a loop to go on after any call of a library. A
   * framework's abort is no call of the application, and its loop does go on.
   */
  private static Proof proofOfNextRound(Site abort, KafkaApplication application) {
    return application.protocol().calls(ProducerCall.Kind.BEGIN).stream()
        .flatMap(begin ->
            begin.before(ProducerState.Ready.class).stream()
                .filter(ready -> ready.since().equals(abort))
                .map(begin::proofOf))
        .map(proof -> proof == Proof.UNKNOWN_PATH ? Proof.COMPLETE : proof)
        .reduce(Proof::or)
        .orElse(Proof.COMPLETE);
  }

  private static Problem problem(PollingFault fault) {
    return new HazardText(
            "The consumer keeps polling after abortTransaction() without seeking back.",
            "Its position is already past the aborted records, so the next commit skips"
                + " them and they are lost.",
            "After the abort, call consumer.seek() for each partition with the offset of its first aborted record.")
        .at(fault.site(), fault.explanation())
        .withRelated(fault.other(), "the next poll")
        .withPath(fault.path());
  }
}
