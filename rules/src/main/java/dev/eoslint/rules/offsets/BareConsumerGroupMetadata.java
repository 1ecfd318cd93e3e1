package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports group metadata that is made from the group id alone.
 *
 * <p>Source: KIP-447 and {@code KafkaProducer.sendOffsetsToTransaction}.
 */
@RuleInfo(
    name = "bare-consumer-group-metadata",
    title = "Group metadata has only a group id",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the transactional id is a constant, and the run is not strict",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"consumer", "transactions", "offsets"})
@Needs
public final class BareConsumerGroupMetadata implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionalOffsets offsets : application.protocol().offsets()) {
      if (offsets.group() instanceof GroupReference.Bare bare
          && offsets.fromGroup()
          && application.versions().hasGroupMetadataAt(offsets.site())) {
        Problem problem = GroupMetadataFix.addTo(problem(offsets, bare), offsets, bare.groupId());
        problems.add(isFencedById(offsets) ? problem.withEvidence(EvidenceClass.RISK) : problem);
      }
    }
    return problems;
  }

  /** Returns whether the producer has a constant id, by which a new instance fences the old one. */
  private static boolean isFencedById(TransactionalOffsets offsets) {
    return offsets
        .producer()
        .map(Producer::identities)
        .filter(ids -> !ids.isEmpty() && ids.stream().allMatch(id -> id.value().text().isPresent()))
        .isPresent();
  }

  private static Problem problem(TransactionalOffsets offsets, GroupReference.Bare bare) {
    return Problem.at(bare.creation(), "ConsumerGroupMetadata is built from the group id alone.")
        .withWhy(
            "Without a member id and generation, a consumer that lost its partitions is"
                + " not fenced and can commit duplicate output.")
        .withFix(
            offsets.polled().isPresent()
                ? "Pass consumer.groupMetadata() to sendOffsetsToTransaction()."
                : "Pass the groupMetadata() of the consumer that polled the records. A listener can take the Consumer as a parameter; a Connect task cannot, so make its output idempotent.")
        .withRelated(offsets.site(), "sends the offsets");
  }
}
