package dev.eoslint.rules.timing;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.SettingRemoval;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule that reports a transaction timeout that brokers reject.
 *
 * <p>Source: {@code TransactionStateManager.validateTransactionTimeoutMs}; the default of {@code
 * transaction.max.timeout.ms} in {@code TransactionStateManagerConfig}.
 */
@RuleInfo(
    name = "transaction-timeout-out-of-range",
    title = "Transaction timeout is rejected by the broker",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "the timeout only exceeds the brokers' default limit, or the value is only a placeholder's default",
    infoIf = "both reasons for a warning hold",
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "timeouts"})
@Needs
public final class TransactionTimeoutOutOfRange implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Stream<Problem> defaults =
        ConfiguredClient.producers(application).stream()
            .flatMap(producer -> TransactionTimeout.rejectedDefault(producer).stream())
            .map(TransactionTimeoutOutOfRange::ofDefault);
    return Stream.concat(stated(application), defaults).toList();
  }

  private static Problem ofDefault(TransactionTimeout.RejectedDefault rejected) {
    ConfiguredClient producer = rejected.producer();
    Problem problem =
        Problem.at(
                producer.config().siteOfMissing(producer.creation()),
                "transaction.timeout.ms defaults to %s in %s, above the %s limit of %s."
                    .formatted(
                        rejected.timeout(),
                        producer.client().framework().displayName(),
                        rejected.broker().isPresent() ? "broker's" : "default broker",
                        rejected.limit()))
            .withWhy("initTransactions() fails with a KafkaException, so the producer is unusable.")
            .withFix(producer.set(Keys.TRANSACTION_TIMEOUT, rejected.limit()).text())
            .withSeverity(rejected.broker().isPresent() ? Severity.ERROR : Severity.WARNING)
            .withRelated(producer.creation(), producer.label());
    return rejected
        .broker()
        .map(broker -> problem.withRelated(broker.site(), "the broker's limit"))
        .orElse(problem);
  }

  private static Stream<Problem> stated(KafkaApplication application) {
    return Stream.of(
            TransactionTimeout.Kind.NOT_POSITIVE,
            TransactionTimeout.Kind.ABOVE_BROKER,
            TransactionTimeout.Kind.ABOVE_DEFAULT_OF_BROKER)
        .flatMap(kind ->
            Stream.concat(
                TransactionTimeout.of(kind, application).stream(),
                TransactionTimeout.ofStreams(kind, application).stream()))
        .map(TransactionTimeoutOutOfRange::problem);
  }

  private static Problem problem(TransactionTimeout timeout) {
    ConfiguredClient producer = timeout.producer();
    boolean byDefault = timeout.kind() == TransactionTimeout.Kind.ABOVE_DEFAULT_OF_BROKER;
    Problem problem =
        producer
            .problem(
                timeout.stated(),
                byDefault ? Severity.WARNING : Severity.ERROR,
                producer.phrase(timeout.stated()) + violation(timeout))
            .withWhy(why(timeout))
            .withFix(fix(timeout));
    return timeout
        .broker()
        .map(broker -> problem.withRelated(broker.site(), "the broker's limit"))
        .orElse(problem);
  }

  private static String violation(TransactionTimeout timeout) {
    return switch (timeout.kind()) {
      case NOT_POSITIVE -> ", but it must be positive.";
      case ABOVE_BROKER -> ", above the broker's limit of %s.".formatted(timeout.limit());
      default -> ", above the default broker limit of %s.".formatted(timeout.limit());
    };
  }

  private static String why(TransactionTimeout timeout) {
    String failure =
        timeout.kind() == TransactionTimeout.Kind.NOT_POSITIVE
            ? "times out after max.block.ms"
            : "fails with a KafkaException";
    return "initTransactions() %s, so %s."
        .formatted(
            failure,
            timeout.producer().isOfStreams()
                ? "no Kafka Streams task can start"
                : "the producer is unusable");
  }

  private static String fix(TransactionTimeout timeout) {
    Setting setting = timeout.stated().setting();
    if (timeout.isTooLongAnyway()) {
      return SettingFix.change(setting, Math.min(timeout.limit(), TransactionTimeout.LONG))
          .text(" or less, and keep every transaction well within that time.");
    }
    return timeout.kind() == TransactionTimeout.Kind.NOT_POSITIVE
        ? new SettingRemoval(setting, timeout.producer().application()).text()
            + " to use the default."
        : SettingFix.change(setting, timeout.limit())
            .text(" or less, and keep every transaction well within that time.");
  }
}
