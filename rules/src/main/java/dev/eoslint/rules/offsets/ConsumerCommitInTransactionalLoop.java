package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A rule that reports consumers that commit what a transaction processes.
 *
 * <p>Source: documentation of {@code KafkaProducer.sendOffsetsToTransaction}; KIP-98.
 */
@RuleInfo(
    name = "consumer-commit-in-transactional-loop",
    title = "Consumer commits offsets outside the transaction",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "a framework also commits the offsets that the transaction commits",
    confidence = Confidence.HIGH,
    showsFailure = true,
    tags = {"consumer", "transactions", "offsets"})
@Needs(FlowTrait.TRANSACTION)
public final class ConsumerCommitInTransactionalLoop implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Stream.of(
            problems(
                PollingFault.Kind.COMMITS_BESIDE_TRANSACTION,
                "The consumer commits offsets outside the transaction that processes the records.",
                "After an abort, or a crash between the two commits, records are lost or"
                    + " processed twice.",
                application),
            problems(
                PollingFault.Kind.COMMITS_UNCOMMITTED,
                "The consumer commits its position even after the transaction has failed.",
                "The records of the failed transaction are never read again.",
                application),
            application
                .hazards(DeliveryHazard.CommitBesideTransaction.class)
                .map(ConsumerCommitInTransactionalLoop::ofFramework))
        .flatMap(Function.identity())
        .toList();
  }

  /** The two commits agree until a transaction aborts, so this is no error. */
  private static Problem ofFramework(DeliveryHazard.CommitBesideTransaction commit) {
    return new HazardText(
            "The framework also commits the offsets that the transaction commits.",
            "After an abort, it can commit past a record that has no output.",
            "Turn off the framework's own commits for this consumer.")
        .at(commit)
        .withSeverity(Severity.WARNING)
        .withRelated(commit.transaction(), "the transaction");
  }

  private static Stream<Problem> problems(
      PollingFault.Kind kind, String message, String why, KafkaApplication application) {
    TwoClusters clusters = new TwoClusters(application);
    return application.protocol().pollingFaults(kind).stream()
        .filter(fault ->
            kind == PollingFault.Kind.COMMITS_UNCOMMITTED || !clusters.commitInOrder(fault.other()))
        .map(fault ->
            clusters
                .ofOffsets(
                    fault.other(),
                    "Remove this commit, and commit offsets only with %s."
                        .formatted(application.versions().sendOffsetsAt(fault.other())))
                .addTo(Problem.at(fault.site(), message))
                .withWhy(why)
                .withRelated(fault.other(), "the transaction")
                .withPath(fault.path()));
  }
}
