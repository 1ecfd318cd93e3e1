package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Stated;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule that reports settings that Kafka does not accept beside a transactional id.
 *
 * <p>Source: {@code ProducerConfig.postProcessAndValidateIdempotenceConfigs}; before 3.0.1 {@code
 * KafkaProducer.configureAcks} and {@code configureRetries}.
 */
@RuleInfo(
    name = "transactional-producer-config-conflict",
    title = "Setting conflicts with transactional.id",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the value is only the default of a placeholder or a framework",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"producer", "transactions", "configuration"})
@Needs
public final class TransactionalProducerConfigConflict implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Stream.concat(
            Weakness.of(Weakness.Kind.CONFLICT_WITH_ID, application).stream()
                .map(TransactionalProducerConfigConflict::problem),
            DefaultAcks.againstTransactions(application))
        .toList();
  }

  private static Problem problem(Weakness weakness) {
    ConfiguredClient producer = weakness.producer();
    Stated culprit = weakness.culprit();
    return producer.withIdentity(
        producer
            .problem(
                culprit, Severity.ERROR, producer.phrase(culprit) + " on a transactional producer.")
            .withWhy(
                "Transactions require idempotence, acks=all and retries. Creating the producer"
                    + " fails with a ConfigException.")
            .withFix(weakness.fix())
            .withIntent(weakness.intent()));
  }
}
