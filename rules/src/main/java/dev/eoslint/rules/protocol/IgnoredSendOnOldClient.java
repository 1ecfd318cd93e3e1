package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.UncheckedSend;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports sends in transactions whose result nothing looks at, with clients that commit
 * although the send failed.
 *
 * <p>Source: KAFKA-9279, fixed in kafka-clients 3.2.0.
 */
@RuleInfo(
    name = "ignored-send-on-old-client",
    title = "Failed send does not fail the commit on old clients",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.OLD_CLIENT,
    confidence = Confidence.HIGH,
    kafkaVersions = "up to 3.1",
    tags = {"producer", "transactions", "errors"})
@Needs
public final class IgnoredSendOnOldClient implements Rule {

  private static final KafkaVersion FIXED_IN = KafkaVersion.of(3, 2);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (UncheckedSend send : application.protocol().uncheckedSends()) {
      application
          .versions()
          .shownAt(send.site())
          .filter(version -> !version.isMinorOrLater(FIXED_IN))
          .ifPresent(version -> problems.add(problem(send, version).withCause(send.commit())));
    }
    return problems;
  }

  private static Problem problem(UncheckedSend send, KafkaVersion version) {
    return Problem.at(
            send.site(),
            "The result of send() is not checked before the commit, with kafka-clients %s."
                .formatted(version))
        .withWhy(
            "Before 3.2, the commit succeeds without a record that was too large or timed"
                + " out waiting for metadata.")
        .withFix("Upgrade to kafka-clients 3.2 or later.")
        .withRelated(send.commit(), "the commit")
        .withPath(send.path())
        .withEvidence(EvidenceClass.OLD_CLIENT);
  }
}
