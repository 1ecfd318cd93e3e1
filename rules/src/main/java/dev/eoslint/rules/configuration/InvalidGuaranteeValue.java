package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.ExactlyOnce;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.Stated;
import dev.eoslint.rules.setting.StreamsClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports values of guarantee keys that Kafka rejects.
 *
 * <p>Source: the definitions in {@code ProducerConfig}, {@code ConsumerConfig} and {@code
 * StreamsConfig}, {@code ConfigDef.parseType}.
 */
@RuleInfo(
    name = "invalid-guarantee-value",
    title = "Invalid configuration value",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the value is only a placeholder's default",
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"producer", "consumer", "configuration"})
@Needs
public final class InvalidGuaranteeValue implements Rule {

  /** The other values of these keys are valid too, but weaken the guarantee. */
  private static final Map<String, String> SAFE_VALUES =
      Map.of(Keys.ACKS, "all", Keys.ISOLATION_LEVEL, "read_committed");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Stream<ConfiguredClient> ofStreams =
        StreamsClient.all(application).stream().map(StreamsClient::client);
    return Stream.concat(ConfiguredClient.all(application).stream(), ofStreams)
        .flatMap(client -> judge(client).stream())
        .toList();
  }

  private static List<Problem> judge(ConfiguredClient client) {
    List<Problem> problems = new ArrayList<>();
    for (String key : GuaranteeKeys.of(client.config().role())) {
      client
          .stated(key)
          .filter(stated -> !stated.text().isEmpty())
          .filter(stated -> !hasRuleOfItsOwn(stated))
          .flatMap(stated -> problem(client, stated))
          .ifPresent(problems::add);
    }
    return problems;
  }

  /** Another rule tells what became of the older guarantees of Kafka Streams. */
  private static boolean hasRuleOfItsOwn(Stated stated) {
    return stated.setting().key().equals(Keys.PROCESSING_GUARANTEE)
        && ExactlyOnce.isRemoved(stated.text());
  }

  private static Optional<Problem> problem(ConfiguredClient client, Stated stated) {
    Optional<Domain> known = Domain.of(client, stated.setting().key());
    if (stated.setting().isLong() && known.filter(Domain::isInt).isPresent()) {
      return Optional.of(
          rejected(client, stated, ", given as a Long.").withFix("Pass an Integer or a String."));
    }
    return known
        .filter(domain -> !domain.permits(stated.text()))
        .map(domain -> invalid(client, stated, domain));
  }

  private static Problem invalid(ConfiguredClient client, Stated stated, Domain domain) {
    Problem problem =
        rejected(client, stated, ", which is not a valid value%s.".formatted(domain.version()))
            .withFix(fix(stated, domain));
    String key = stated.setting().key();
    return Spelling.meantValue(stated.text(), domain.words())
        .flatMap(meant ->
            Activation.of(
                FixIntent.set(client.client(), client.config(), key, meant), client, key, meant))
        .map(problem::withIntent)
        .orElse(problem);
  }

  private static Problem rejected(ConfiguredClient client, Stated stated, String reason) {
    return client
        .problem(stated, Severity.ERROR, client.phrase(stated) + reason)
        .withWhy("Creating the %s fails with a ConfigException.".formatted(client.noun()));
  }

  private static String fix(Stated stated, Domain domain) {
    String respelled = stated.text().toLowerCase(Locale.ROOT).replace('-', '_');
    return Stream.of(
            ExactlyOnce.isRemoved(respelled) ? "exactly_once_v2" : respelled,
            SAFE_VALUES.getOrDefault(stated.setting().key(), respelled))
        .filter(domain::permits)
        .findFirst()
        .map(value -> SettingFix.change(stated.setting(), value).text())
        .orElseGet(() -> "Set %s to %s.".formatted(stated.setting().spelling(), domain.accepted()));
  }
}
