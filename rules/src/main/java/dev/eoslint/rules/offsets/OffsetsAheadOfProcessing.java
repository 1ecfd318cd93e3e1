package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.AheadOffsets;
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
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports offsets in a transaction that are past records which it does not hold.
 *
 * <p>Source: {@code KafkaConsumer.position} and its class documentation (the committed offset is
 * that of the next record to read); KIP-1094.
 */
@RuleInfo(
    name = "offsets-ahead-of-processing",
    title = "Offsets committed past unprocessed records",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "a constant above 1 is added to the record's offset",
    infoIf = "the loss depends on code or a condition that was not checked",
    confidence = Confidence.HIGH,
    showsFailure = true,
    evidence = {EvidenceClass.CONDITION, EvidenceClass.UNCONFIRMED},
    tags = {"consumer", "transactions", "offsets"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.CONSUMER)
public final class OffsetsAheadOfProcessing implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>(ofComputedOffsets(application));
    problems.addAll(
        new ProvenHarms(application, ProvenHarm.Kind.UNPROCESSED, ProvenHarm.Kind.REFUSED)
            .problems());
    return problems;
  }

  private static List<Problem> ofComputedOffsets(KafkaApplication application) {
    return application.consuming().aheadOffsets().stream()
        .map(OffsetsAheadOfProcessing::problem)
        .toList();
  }

  private static Problem problem(AheadOffsets offsets) {
    return switch (offsets.kind()) {
      case LOOP_LEFT_EARLY ->
          Problem.at(
                  offsets.site(),
                  "Offsets for the whole batch are committed, but the record loop can exit early.")
              .withWhy("The remaining records of the batch are never processed.")
              .withFix(
                  "Send offset() + 1 of the last processed record of each partition, and seek()"
                      + " to the first unprocessed one before polling again.")
              .withRelated(offsets.other(), "can exit early")
              .withPath(offsets.path());
      case RECORDS_SKIPPED ->
          Problem.at(
                  offsets.site(),
                  "The committed offset is more than one past the processed record.")
              .withWhy("After a restart or rebalance, the records in between are skipped.")
              .withFix("Commit new OffsetAndMetadata(record.offset() + 1).")
              .withRelated(offsets.other(), "sends it")
              .withSeverity(Severity.ERROR);
      case WHOLE_POLL_FOR_EACH_RECORD ->
          new HazardText(
                  "The transaction of one record commits the offsets of the whole poll.",
                  "A crash or a rebalance loses the records of that poll that are not processed yet.",
                  "Set max.poll.records to 1.")
              .at(offsets.site(), offsets.explanation())
              .withRelated(offsets.other(), "sends in a transaction for each record");
    };
  }
}
