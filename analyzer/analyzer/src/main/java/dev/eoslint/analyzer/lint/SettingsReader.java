package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Turns the entries of one settings file into settings and complains about what is wrong. */
final class SettingsReader {

  private static final List<String> TRUTH_VALUES = List.of("true", "false");
  private static final List<String> CONFIDENCES =
      Arrays.stream(Confidence.values()).map(Confidence::word).toList();

  private final SettingsSyntax syntax;
  private final EffectDeclarations clients;
  private final RuleSettings rules;
  private final RuntimeSettings runtime;
  private final List<GuaranteeSetting> guarantees = new ArrayList<>();
  private LintSettings settings = LintSettings.defaults();

  SettingsReader(SourceText text, RuleCatalogue catalogue) {
    this.syntax = new SettingsSyntax(text);
    this.clients = new EffectDeclarations(syntax);
    this.rules = new RuleSettings(syntax, catalogue);
    this.runtime = new RuntimeSettings(syntax);
  }

  LintSettings read(List<ConfigEntry> entries) throws SettingsException {
    Set<String> seen = new HashSet<>();
    for (ConfigEntry entry : entries) {
      // Each suggested entry comes with the key of its list, so those lists add up.
      boolean isEffect =
          SettingKey.of(SettingsSyntax.firstName(entry.key()))
              .equals(Optional.of(SettingKey.EFFECTS));
      if (!isEffect && !seen.add(entry.key())) {
        syntax.complain(entry.keySite(), "'%s' is set twice.".formatted(entry.key()));
      } else if (!entry.key().isEmpty() || !SettingsSyntax.isNothing(entry)) {
        read(entry);
      }
    }
    rules.rules().forEach((rule, setting) -> settings = settings.withRule(rule, setting));
    clients.clients().forEach(client -> settings = settings.withClient(client));
    settings =
        settings
            .withOverrides(rules.overrides())
            .withRuntime(runtime.facts())
            .withGuarantees(guarantees);
    syntax.requireNoProblems();
    return settings;
  }

  private void read(ConfigEntry entry) {
    String name = SettingsSyntax.firstName(entry.key());
    String rest = entry.key().substring(name.length());
    Optional<SettingKey> key = SettingKey.of(name);
    if (key.isEmpty()) {
      syntax.complain(
          syntax.siteOfName(name, entry),
          "There is no setting '%s'.%s"
              .formatted(name, SettingsSyntax.nearestOrAll(name, SettingKey.words())));
    } else if (key.get().isScalar() && !rest.isEmpty()) {
      syntax.complain(syntax.siteOfName(name, entry), "'%s' takes a single value.".formatted(name));
    } else if (key.get().isScalar() || !rest.isEmpty() || !SettingsSyntax.isNothing(entry)) {
      read(key.get(), rest, entry);
    }
  }

  private void read(SettingKey key, String rest, ConfigEntry entry) {
    switch (key) {
      case RULES -> rules.readRule(rest, entry);
      case OVERRIDES -> rules.readOverride(rest, entry);
      case EFFECTS -> clients.read(rest, entry);
      case GUARANTEES -> readGuarantee(rest, entry);
      case INSTANCES -> runtime.readInstances(rest, entry);
      case ACTIVE_PROFILES -> runtime.readProfile(rest, entry);
      case CONFIGURATION -> runtime.readConfiguration(rest, entry);
      case PEERS -> runtime.readPeer(rest, entry);
      case TRANSACTIONAL_TOPICS -> runtime.readTopic(rest, entry);
      case EXCLUDE ->
          syntax
              .listItem(
                  rest, entry, "'exclude' takes a list of patterns such as '- \"generated/**\"'.")
              .ifPresent(pattern -> settings = settings.withExcludes(List.of(pattern)));
      case INCLUDE_TESTS -> truth(entry).ifPresent(on -> settings = settings.withIncludeTests(on));
      case FAIL_ON_GAPS ->
          truth(entry).ifPresent(on -> changeGate(gate -> gate.withFailOnGaps(on)));
      case FAIL_ON_STALE_BASELINE ->
          truth(entry).ifPresent(on -> changeGate(gate -> gate.withFailOnStaleBaseline(on)));
      case FAIL_ON_UNCHECKED ->
          truth(entry).ifPresent(on -> changeGate(gate -> gate.withFailOnUnchecked(on)));
      case FAIL_ON_INCOMPLETE ->
          truth(entry).ifPresent(on -> changeGate(gate -> gate.withFailOnIncomplete(on)));
      case STRICT -> truth(entry).ifPresent(on -> settings = settings.withStrict(on));
      case READ_LIBRARIES ->
          truth(entry)
              .ifPresent(
                  on -> settings = settings.withLibraries(settings.libraries().withRead(on)));
      case FAIL_ON ->
          syntax
              .value(entry, FailingLevel.words(), FailingLevel::of)
              .ifPresent(level -> changeGate(gate -> gate.withFailOn(level)));
      case MINIMUM_CONFIDENCE ->
          syntax
              .value(entry, CONFIDENCES, Confidence::of)
              .ifPresent(minimum -> settings = settings.withMinimumConfidence(minimum));
      case MINIMUM_SEVERITY ->
          syntax
              .value(entry, RuleSettings.SEVERITIES, Severity::of)
              .ifPresent(minimum -> settings = settings.withMinimumSeverity(minimum));
      case DOCS_URL -> readDocsUrl(entry);
      case KAFKA_VERSION -> readKafkaVersion(entry);
    }
  }

  private void readGuarantee(String rest, ConfigEntry entry) {
    if (!rest.startsWith(".") || rest.length() == 1 || rest.endsWith("]")) {
      syntax.complain(
          entry.valueSite(),
          "'guarantees' takes one guarantee per pipeline, as in 'OrderRelay.run: exactly-once'.");
      return;
    }
    syntax
        .value(entry, Promises.words(), Promises::guarantee)
        .ifPresent(guarantee ->
            guarantees.add(
                new GuaranteeSetting(rest.substring(1), new Promise(guarantee, entry.site()))));
  }

  private void readDocsUrl(ConfigEntry entry) {
    DocsUrl.parse(entry.value())
        .ifPresentOrElse(
            url -> settings = settings.withDocsUrl(url),
            () ->
                syntax.complain(
                    entry.valueSite(),
                    "'docsUrl' takes an HTTP or HTTPS URL without credentials."));
  }

  private void readKafkaVersion(ConfigEntry entry) {
    Optional<KafkaVersion> version = KafkaVersion.parse(entry.value());
    if (version.isPresent()) {
      settings = settings.withKafkaVersion(version.get());
    } else {
      syntax.complain(
          entry.valueSite(),
          "'%s' is not a version of Apache Kafka such as '3.9' or '4.0.1'."
              .formatted(entry.value()));
    }
  }

  private Optional<Boolean> truth(ConfigEntry entry) {
    return syntax
        .value(
            entry,
            TRUTH_VALUES,
            word -> TRUTH_VALUES.stream().filter(word.toLowerCase(Locale.ROOT)::equals).findFirst())
        .map(Boolean::valueOf);
  }

  private void changeGate(UnaryOperator<Gate> change) {
    settings = settings.withGate(change);
  }
}
