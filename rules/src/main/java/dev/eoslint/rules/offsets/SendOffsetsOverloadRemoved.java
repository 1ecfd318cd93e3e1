package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports {@code sendOffsetsToTransaction} with a group id instead of metadata.
 *
 * <p>Source: KIP-447; deprecated in kafka-clients 3.0 and removed in 4.0.
 */
@RuleInfo(
    name = "send-offsets-overload-removed",
    title = "Offsets sent with a group id string",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "the clients are 4.0 or later",
    infoIf = "the clients are 2.5 to 2.8",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"consumer", "transactions", "offsets"})
@Needs
public final class SendOffsetsOverloadRemoved implements Rule {

  private static final KafkaVersion DEPRECATED = KafkaVersion.of(3, 0);
  private static final KafkaVersion REMOVED = KafkaVersion.of(4, 0);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().offsets().stream()
        .filter(
            offsets -> offsets.group() instanceof GroupReference.GroupId group && !group.passedOn())
        .filter(offsets -> application.versions().hasGroupMetadataAt(offsets.site()))
        .map(offsets -> problem(offsets, application.versions().shownAt(offsets.site())))
        .toList();
  }

  private static Problem problem(TransactionalOffsets offsets, Optional<KafkaVersion> version) {
    Problem problem =
        Problem.at(
                offsets.site(),
                "sendOffsetsToTransaction() is passed a group id instead of the group metadata.")
            .withWhy(
                "A consumer that lost its partitions is not fenced, and %s."
                    .formatted(fate(version)))
            .withFix(
                "Pass consumer.groupMetadata() as the second argument (needs brokers 2.5 or"
                    + " later).")
            .withSeverity(severity(version))
            .withPath(offsets.path());
    return GroupMetadataFix.addTo(
        problem, offsets, ((GroupReference.GroupId) offsets.group()).groupId());
  }

  private static String fate(Optional<KafkaVersion> version) {
    return version
        .filter(SendOffsetsOverloadRemoved::isRemoved)
        .map("kafka-clients %s has no such overload"::formatted)
        .orElse("kafka-clients 4.0 removed this overload");
  }

  private static Severity severity(Optional<KafkaVersion> version) {
    if (version.filter(SendOffsetsOverloadRemoved::isRemoved).isPresent()) {
      return Severity.ERROR;
    }
    boolean old = version.filter(shown -> shown.compareTo(DEPRECATED) < 0).isPresent();
    return old ? Severity.INFO : Severity.WARNING;
  }

  private static boolean isRemoved(KafkaVersion version) {
    return version.compareTo(REMOVED) >= 0;
  }
}
