package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports commits of records that are processed afterwards.
 *
 * <p>Source: {@code KafkaConsumer.commitSync()}, which commits the offsets that the last {@code
 * poll} returned, and the section on detecting failures of its class documentation.
 */
@RuleInfo(
    name = "commit-before-processing",
    title = "Offsets are committed before processing",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "only logging or a nonessential call is lost, an annotation asks for it, or the code shows a precaution that eoslint could not confirm",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    evidence = {EvidenceClass.EARLY_COMMIT, EvidenceClass.BUFFER, EvidenceClass.UNCONFIRMED},
    tags = {"consumer", "offsets"})
@Needs(
    value = {FlowTrait.TRANSACTION, FlowTrait.EARLY_COMMIT},
    forInfos = FlowTrait.CONSUMER)
public final class CommitBeforeProcessing implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>(ofDiscardedPolls(application));
    problems.addAll(
        new ProvenHarms(
                application,
                ProvenHarm.Kind.EARLY_COMMIT,
                ProvenHarm.Kind.COMMIT_IN_DATABASE_TRANSACTION,
                ProvenHarm.Kind.BUFFERED,
                ProvenHarm.Kind.UNLOGGED_STORE,
                ProvenHarm.Kind.PUNCTUATOR,
                ProvenHarm.Kind.UNSAVED_CHANGE)
            .problems());
    return problems;
  }

  private static List<Problem> ofDiscardedPolls(KafkaApplication application) {
    return application
        .protocol()
        .pollingFaults(PollingFault.Kind.COMMITS_DISCARDED_RECORDS)
        .stream()
        .map(CommitBeforeProcessing::discarded)
        .toList();
  }

  private static Problem discarded(PollingFault fault) {
    return Problem.at(
            fault.site(), "This commit covers the records of a poll() whose result is discarded.")
        .withWhy(
            "A poll that only waits for the assignment can return records too, and the group never"
                + " reads them again.")
        .withFix("Process the records of that poll too.")
        .withRelated(fault.other(), "discards its records")
        .withPath(fault.path());
  }
}
