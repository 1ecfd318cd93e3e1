package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.KeyDefinition;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingRemoval;
import dev.eoslint.rules.setting.Stated;
import dev.eoslint.rules.setting.StreamsClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A rule that reports keys that are nearly those of a guarantee, which Kafka ignores.
 *
 * <p>Source: {@code AbstractConfig.logUnused}: unknown keys are only logged.
 */
@RuleInfo(
    name = "misspelled-guarantee-key",
    title = "Misspelled configuration key",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"producer", "consumer", "configuration"})
@Needs
public final class MisspelledGuaranteeKey implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ConfiguredClient client : ConfiguredClient.all(application)) {
      problems.addAll(judge(client, meant -> true));
    }
    for (StreamsClient streams : StreamsClient.all(application)) {
      problems.addAll(judge(streams.client(), meant -> matters(meant, streams)));
    }
    return problems;
  }

  /** Whoever repairs a key that Kafka Streams sets itself gains nothing. */
  private static boolean matters(String meant, StreamsClient streams) {
    return !meant.equals(Keys.TRANSACTIONAL_ID) && !streams.replaces(meant);
  }

  private static List<Problem> judge(ConfiguredClient client, Predicate<String> matters) {
    List<Problem> problems = new ArrayList<>();
    Spelling spelling = new Spelling(client.config().role(), client.application().keys());
    for (Setting setting : client.config().settings()) {
      spelling
          .meant(setting.key())
          .filter(meant -> !client.config().mentions(meant))
          .filter(matters)
          .map(meant -> problem(client, setting, meant))
          .ifPresent(problems::add);
    }
    return problems;
  }

  private static Problem problem(ConfiguredClient client, Setting setting, String meant) {
    SettingRemoval removal = new SettingRemoval(setting, client.application());
    String orRemove = removal.isNeeded() ? "" : ", or remove it";
    Problem problem =
        Problem.at(
                setting.site(),
                "'%s' is not a %s configuration key.".formatted(setting.key(), client.noun()))
            .withWhy("Kafka ignores unknown keys, so %s.".formatted(consequence(client, meant)))
            .withFix(
                "Rename the key to %s%s%s."
                    .formatted(
                        respelled(setting, meant),
                        removal.reader().map(", also where %s reads it"::formatted).orElse(""),
                        breaksSends(client.client(), meant)
                            ? " and send only inside transactions" + orRemove
                            : ""))
            .withRelated(client.creation(), client.label());
    return intent(client, setting, meant).map(problem::withIntent).orElse(problem);
  }

  private static Optional<FixIntent> intent(
      ConfiguredClient client, Setting setting, String meant) {
    // A framework's default for the isolation level wins over what is set for all clients.
    if (StreamsClient.isCommon(setting) && meant.equals(Keys.ISOLATION_LEVEL)) {
      return Optional.empty();
    }
    FixIntent rename = FixIntent.rename(client.client(), setting, meant);
    Optional<Stated> stated = Stated.of(setting);
    if (stated.isEmpty()) {
      return breaksSends(client.client(), meant)
          ? Optional.empty()
          : Optional.of(rename.withRisk("The value takes effect, and the sources do not show it."));
    }
    return stated
        .filter(
            value -> Domain.of(client, meant).filter(it -> it.permits(value.text())).isPresent())
        .flatMap(value -> Activation.of(rename, client, meant, value.text()));
  }

  /** A producer with a transactional id refuses every send outside of a transaction. */
  private static boolean breaksSends(Client client, String meant) {
    return meant.equals(Keys.TRANSACTIONAL_ID)
        && !(client instanceof Producer producer
            && producer.transactionCalls().contains(ProducerCall.Kind.INITIALISE));
  }

  /** Keeps the prefix that a framework or Kafka Streams needs. */
  private static String respelled(Setting setting, String meant) {
    return setting.spelling().contains(setting.key())
        ? setting.spelling().replace(setting.key(), meant)
        : meant;
  }

  private static String consequence(ConfiguredClient client, String meant) {
    if (client.isOfStreams() && client.config().role() != ClientRole.STREAMS) {
      return "%s keeps the Kafka Streams default".formatted(meant);
    }
    List<Optional<String>> defaults =
        client.application().keys().find(client.config().role(), meant).stream()
            .flatMap(key -> key.definitions().stream())
            .map(KeyDefinition::defaultValue)
            .distinct()
            .toList();
    if (defaults.size() == 1) {
      return defaults
          .get(0)
          .map(value -> "%s keeps its default, %s".formatted(meant, value))
          .orElseGet(() -> "%s stays unset".formatted(meant));
    }
    return "%s keeps its default".formatted(meant) + byVersion(client, meant);
  }

  /** A default that differs between versions is named only with the version. */
  private static String byVersion(ConfiguredClient client, String key) {
    return client
        .application()
        .keys()
        .defaultOf(client.config().role(), key, client.version())
        .filter(value -> client.knowsVersion())
        .map(value -> ", %s%s".formatted(value, client.inShownVersion()))
        .orElse("");
  }
}
