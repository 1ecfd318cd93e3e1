package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.SettingRemoval;
import dev.eoslint.rules.setting.Stated;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports a setting that asks for a guarantee from a place where no client reads it.
 *
 * <p>Source: {@code KafkaProperties} and {@code KafkaAutoConfiguration} of Spring Boot.
 */
@RuleInfo(
    name = "ignored-guarantee-setting",
    title = "Setting never reaches the client",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the setting is auto.offset.reset, max.poll.interval.ms, transaction.timeout.ms or an automatic ack-mode",
    confidence = Confidence.HIGH,
    tags = {"producer", "consumer", "configuration"})
@Needs
public final class IgnoredGuaranteeSetting implements Rule {

  /** The values that ask for a guarantee. All that match for one key mean the same. */
  private static final Map<String, Pattern> GUARANTEES =
      Map.of(
          Keys.ISOLATION_LEVEL,
          Pattern.compile("read_committed"),
          Keys.ACKS,
          Pattern.compile("all|-1"),
          Keys.IDEMPOTENCE,
          Pattern.compile("true"),
          Keys.PROCESSING_GUARANTEE,
          Pattern.compile("exactly_once.*"));

  private static final Set<String> TUNING =
      Set.of(Keys.OFFSET_RESET, Keys.MAX_POLL_INTERVAL, Keys.TRANSACTION_TIMEOUT);

  private static final HazardText INEFFECTIVE =
      new HazardText(
          "This setting has no effect.",
          "The framework does not read it here.",
          "Move it to where the framework reads it.");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Client> clients =
        Stream.of(
                application.producers(),
                application.consumers(),
                application.streams().applications())
            .<Client>flatMap(List::stream)
            .toList();
    Set<Site> read = new HashSet<>();
    Set<Request> honoured = new HashSet<>();
    for (Client client : clients) {
      client.configs().stream()
          .flatMap(config -> config.settings().stream())
          .forEach(setting -> {
            read.add(setting.site());
            honoured.add(new Request(client.module(), setting.key()));
          });
    }
    List<Problem> problems = new ArrayList<>();
    for (Client client : clients) {
      for (ClientConfig config : client.configs()) {
        config.ignored().stream()
            .filter(ignored -> !read.contains(ignored.setting().site()))
            .filter(ignored ->
                !honoured.contains(new Request(client.module(), ignored.setting().key())))
            .flatMap(ignored -> judge(ignored, client, config, application).stream())
            .forEach(problems::add);
      }
    }
    if (!problems.isEmpty()) {
      Set<Site> explained = reportedByIsolationRules(application);
      problems.removeIf(problem -> explained.contains(problem.site()));
    }
    application
        .hazards(DeliveryHazard.IneffectiveSetting.class)
        .map(hazard ->
            hazard.onlyTunes()
                ? INEFFECTIVE.at(hazard).withSeverity(Severity.INFO)
                : INEFFECTIVE.at(hazard))
        .forEach(problems::add);
    return problems;
  }

  /**
   * If another client of the module sets the key, the ignored setting may be meant for that one.
   */
  private record Request(ApplicationModule module, String key) {}

  private static Set<Site> reportedByIsolationRules(KafkaApplication application) {
    Set<Site> sites = new HashSet<>();
    Stream.of(new PipelineReadsUncommitted(), new TransactionalTopicReadUncommitted())
        .flatMap(rule -> rule.judge(application).stream())
        .forEach(problem -> {
          sites.add(problem.site());
          problem.related().forEach(related -> sites.add(related.site()));
        });
    return sites;
  }

  private static Optional<Problem> judge(
      IgnoredSetting ignored, Client client, ClientConfig config, KafkaApplication application) {
    String key = ignored.setting().key();
    if (key.equals(Keys.TRANSACTIONAL_ID) && config.complete()) {
      return Optional.of(
          problem(ignored, client, "the producer is not transactional")
              .withFix(
                  ignored.remedy().orElseGet(() -> ofId(ignored, client, config, application))));
    }
    if (!(application.effective(client, config, key) instanceof Effective.DefaultApplies actual)) {
      return Optional.empty();
    }
    return Stated.of(ignored.setting())
        .map(Stated::text)
        .filter(wanted -> matters(key, wanted, actual.value()))
        .map(wanted ->
            problem(ignored, client, "the client uses " + actual.value())
                .withFix(SettingFix.set(client, config, key, wanted).text())
                .withSeverity(TUNING.contains(key) ? Severity.INFO : Severity.WARNING));
  }

  private static String ofId(
      IgnoredSetting ignored, Client client, ClientConfig config, KafkaApplication application) {
    return "%s %s and send only inside transactions. Consumers then need isolation.level=read_committed."
        .formatted(
            new SettingRemoval(ignored.setting(), application).isNeeded()
                ? "For transactions,"
                : "Remove it, or",
            SettingFix.set(client, config, Keys.TRANSACTIONAL_ID, "<service>-<instance>-")
                .clause());
  }

  private static boolean matters(String key, String wanted, String actual) {
    Pattern guarantee = GUARANTEES.get(key);
    return guarantee == null
        ? TUNING.contains(key) && !wanted.equalsIgnoreCase(actual)
        : guarantee.matcher(wanted).matches() && !guarantee.matcher(actual).matches();
  }

  private static Problem problem(IgnoredSetting ignored, Client client, String outcome) {
    return Problem.at(
            ignored.setting().site(),
            "%s has no effect: %s.".formatted(Stated.nameOf(ignored.setting()), outcome))
        .withWhy(ignored.reason())
        .withRelated(client.creation(), "the client");
  }
}
