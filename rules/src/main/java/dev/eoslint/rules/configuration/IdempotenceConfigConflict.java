package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.Stated;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule that reports settings that Kafka does not accept beside an explicit {@code
 * enable.idempotence=true}.
 *
 * <p>Source: {@code ProducerConfig.postProcessAndValidateIdempotenceConfigs}; before 3.0.1 {@code
 * KafkaProducer.configureAcks} and {@code configureRetries}.
 */
@RuleInfo(
    name = "idempotence-config-conflict",
    title = "Setting conflicts with enable.idempotence",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the value is only the default of a placeholder or a framework",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"producer", "idempotence", "configuration"})
@Needs
public final class IdempotenceConfigConflict implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Stream.concat(
            Weakness.of(Weakness.Kind.CONFLICT_WITH_IDEMPOTENCE, application).stream()
                .map(IdempotenceConfigConflict::problem),
            DefaultAcks.againstIdempotence(application))
        .toList();
  }

  private static Problem problem(Weakness weakness) {
    ConfiguredClient producer = weakness.producer();
    Stated culprit = weakness.culprit();
    Problem problem =
        producer
            .problem(
                culprit,
                Severity.ERROR,
                producer.phrase(culprit) + ", which conflicts with enable.idempotence=true.")
            .withWhy("Creating the producer fails with a ConfigException.")
            .withFix(weakness.fix())
            .withIntent(weakness.intent());
    return producer
        .stated(Keys.IDEMPOTENCE)
        .map(on -> problem.withRelated(on.setting().site(), "enables idempotence"))
        .orElse(problem);
  }
}
