package dev.eoslint.rules.timing;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.SettingFix;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports a transaction timeout of more than five minutes, and as advice one above the
 * default of one minute.
 *
 * <p>Source: KIP-98 (readers do not get past an open transaction), KIP-447 (the next owner of the
 * input waits for it too), the timeout of 10 seconds that {@code StreamsConfig} sets.
 */
@RuleInfo(
    name = "transaction-timeout-too-long",
    title = "Transaction timeout is too long",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the timeout is at most 300000 ms, or the value is only a placeholder's default",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"producer", "transactions", "timeouts"})
@Needs
public final class TransactionTimeoutTooLong implements Rule {

  private static final long MILLISECONDS_PER_SECOND = 1_000;

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    TransactionTimeout.of(TransactionTimeout.Kind.LONG, application)
        .forEach(timeout -> problems.add(problem(timeout, Severity.WARNING)));
    TransactionTimeout.of(TransactionTimeout.Kind.ABOVE_DEFAULT, application)
        .forEach(timeout -> problems.add(problem(timeout, Severity.INFO)));
    return problems;
  }

  private static Problem problem(TransactionTimeout timeout, Severity severity) {
    ConfiguredClient producer = timeout.producer();
    return producer.withIdentity(
        producer
            .problem(
                timeout.stated(),
                severity,
                "%s, above the default of %s."
                    .formatted(producer.phrase(timeout.stated()), TransactionTimeout.DEFAULT))
            .withWhy(
                "A crash during a transaction can block read_committed consumers for %s seconds."
                    .formatted(timeout.stated().number().orElse(0) / MILLISECONDS_PER_SECOND))
            .withFix(
                SettingFix.change(timeout.stated().setting(), TransactionTimeout.DEFAULT)
                    .text(", once every transaction finishes well within that time.")));
  }
}
