package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.OffsetRead;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports producers that do not wait for all in-sync replicas.
 *
 * <p>Source: {@code ProducerConfig.ACKS_DOC}.
 */
@RuleInfo(
    name = "acks-not-all",
    title = "Producer does not wait for replication",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "acks is a literal 0 and the code reads the offset from RecordMetadata",
    infoIf =
        "acks is set explicitly and no pipeline asks for more, the value is only a placeholder's default, or it is a framework's default and nothing depends on the delivery",
    confidence = Confidence.MEDIUM,
    fixable = true,
    tags = {"producer", "durability", "configuration"})
@Needs
public final class AcksNotAll implements Rule {
  private static final String SILENT_LOSS =
      "A record that never reaches the broker is lost without an error.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (Weakness weakness : Weakness.of(Weakness.Kind.ACKS, application)) {
      problems.add(problem(weakness, application));
    }
    DefaultAcks.withoutReplication(application).forEach(problems::add);
    return problems;
  }

  private static Problem problem(Weakness weakness, KafkaApplication application) {
    if (weakness.producer().isOfStreams()) {
      return ofStreams(weakness);
    }
    return weakness.culprit().is("0") ? withoutAnswer(weakness, application) : leaderOnly(weakness);
  }

  private static Problem ofStreams(Weakness weakness) {
    return problem(
        weakness,
        Severity.WARNING,
        "Output and changelog records are lost if the leader fails before replicating them,"
            + " although their input offsets are committed.");
  }

  private static Problem leaderOnly(Weakness weakness) {
    return problem(
        weakness,
        Severity.WARNING,
        "An acknowledged record is lost if the leader fails before replicating it.");
  }

  private static Problem withoutAnswer(Weakness weakness, KafkaApplication application) {
    return offsetRead(weakness, application)
        .map(read -> withoutOffset(weakness, read))
        .or(() ->
            ExactlyOnceClaim.of(weakness.producer().client().module(), application)
                .map(claim -> againstClaim(weakness, claim)))
        .orElseGet(() -> problem(weakness, Severity.WARNING, SILENT_LOSS));
  }

  private static Optional<OffsetRead> offsetRead(Weakness weakness, KafkaApplication application) {
    return application.sending().offsetReads().stream()
        .filter(read -> read.producer().creation().equals(weakness.producer().client().creation()))
        .findFirst();
  }

  private static Problem withoutOffset(Weakness weakness, OffsetRead read) {
    return problem(
            weakness,
            Severity.ERROR,
            SILENT_LOSS + " The offset that the code reads from RecordMetadata is always -1.")
        .withRelated(read.site(), "the offset is read here");
  }

  private static Problem againstClaim(Weakness weakness, ExactlyOnceClaim claim) {
    return problem(
            weakness,
            Severity.WARNING,
            SILENT_LOSS + " The rest of the module uses exactly-once processing.")
        .withRelated(claim.site(), claim.label());
  }

  private static Problem problem(Weakness weakness, Severity severity, String consequence) {
    ConfiguredClient producer = weakness.producer();
    return producer
        .problem(
            weakness.culprit(),
            severity,
            producer.phrase(weakness.culprit())
                + ", so the producer does not wait for replication.")
        .withWhy(consequence)
        .withFix(weakness.fix())
        .withIntent(weakness.intent())
        .withMitigation(Mitigation.DELIBERATE);
  }
}
