package dev.eoslint.cli;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.lint.ConfigurationOption;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/** The options that say the same as the settings file. */
final class SettingsOptions {

  private static final List<String> CONFIDENCES =
      List.of(Confidence.HIGH.word(), Confidence.MEDIUM.word(), Confidence.LOW.word());

  static final List<String> SEVERITIES = Stream.of(Severity.values()).map(Severity::word).toList();

  private static final Option CONFIG =
      Usage.option("config", "FILE", "The settings file, instead of the one in the root.");

  private static final Option CONFIGURATION =
      Usage.option(
          "configuration",
          "FILE",
          "Settings that the applications get in production, also from outside the project. ENV:FILE is for one environment, FOLDER=FILE for the applications in one folder, and FILE#KEY is a part of the file. Repeatable.");
  private static final Option FAIL_ON =
      Usage.option(
          "fail-on",
          "LEVEL",
          "error, warning, info or never: the lowest severity that gives exit code 1."
              + " Default: warning.");

  private static final Option FAIL_ON_GAPS =
      Usage.flag(
          "fail-on-gaps",
          "Exit with code 1 if a whole file or Kafka client could not be checked, as with an unsupported language, framework or version.");

  private static final Option FAIL_ON_INCOMPLETE =
      Usage.negatable(
          "fail-on-incomplete",
          "Exit with code 3 for each file that could not be analyzed, or for none. Default: unless a comment accepts the file as not checked.");
  private static final Option FAIL_ON_STALE_BASELINE =
      Usage.negatable(
          "fail-on-stale-baseline",
          "Exit with code 1 whenever the baseline needs pruning, as after a rename, or never. Default: only for the entry of a fixed mistake.");
  private static final Option FAIL_ON_UNCHECKED =
      Usage.negatable(
          "fail-on-unchecked",
          "Report an error for each place of a main check that was not checked, or only name such places. Default: a warning, unless the code visibly applies the cure.");
  private static final Option MIN_CONFIDENCE =
      Usage.option(
          "min-confidence",
          "LEVEL",
          "high, medium or low: hide findings of lower confidence. Default: medium.");

  private static final Option MIN_SEVERITY =
      Usage.option(
          "min-severity",
          "LEVEL",
          "info, warning or error: do not look for findings of lower severity. Default: info.");

  private static final Option SELECT =
      Usage.option(
          "select",
          "RULE[,RULE...]",
          "Run only these rules or groups, such as main-checks. Repeatable.");

  private static final Option IGNORE =
      Usage.option("ignore", "RULE[,RULE...]", "Do not run these rules or groups. Repeatable.");

  private static final Option EXCLUDE =
      Usage.option(
          "exclude",
          "GLOB",
          "Also skip the paths that match, such as '**/generated/**'."
              + " Relative to the root. Repeatable.");

  private static final Option INCLUDE_TESTS = Usage.flag("include-tests", "Lint test sources too.");

  private static final Option STRICT =
      Usage.flag(
          "strict",
          "Also warn about the less certain kinds of finding, which are infos by default.");
  private static final Option KAFKA_VERSION =
      Usage.option(
          "kafka-version",
          "VERSION",
          "The version of the Kafka clients, such as 3.9. Default: the lowest that the build files"
              + " show, or else the newest known.");

  private static final List<Option> ALL =
      List.of(
          CONFIG,
          CONFIGURATION,
          EXCLUDE,
          FAIL_ON,
          FAIL_ON_GAPS,
          FAIL_ON_INCOMPLETE,
          FAIL_ON_STALE_BASELINE,
          FAIL_ON_UNCHECKED,
          IGNORE,
          INCLUDE_TESTS,
          KAFKA_VERSION,
          MIN_CONFIDENCE,
          MIN_SEVERITY,
          SELECT,
          STRICT);

  /** All of them as the help lists them. */
  static final Usage.Section SECTION = sectionWithout();

  /** Those that decide what is found, for a command that findings do not fail. */
  static final Usage.Section ANALYSIS_SECTION =
      sectionWithout(FAIL_ON, FAIL_ON_GAPS, FAIL_ON_INCOMPLETE, FAIL_ON_STALE_BASELINE);

  /** Those that decide which findings fail a check, and so which the baseline accepts. */
  static final Usage.Section BASELINE_SECTION =
      sectionWithout(FAIL_ON_GAPS, FAIL_ON_STALE_BASELINE);

  /** Those of a command that shows verdicts, which need the whole analysis. */
  static final Usage.Section VERDICT_SECTION =
      sectionWithout(
          FAIL_ON,
          FAIL_ON_GAPS,
          FAIL_ON_INCOMPLETE,
          FAIL_ON_STALE_BASELINE,
          FAIL_ON_UNCHECKED,
          MIN_SEVERITY);

  private final Arguments arguments;

  SettingsOptions(Arguments arguments) {
    this.arguments = arguments;
  }

  private static Usage.Section sectionWithout(Option... others) {
    return new Usage.OptionSection(
        "Options that override the settings file",
        ALL.stream().filter(option -> !List.of(others).contains(option)).toList());
  }

  List<String> excludes() {
    return arguments.values(EXCLUDE);
  }

  /** Returns {@code settings} with the production settings that the user names. */
  LintSettings withConfiguration(LintSettings settings, ConfigurationOption reader)
      throws UsageException {
    try {
      return reader.over(settings, arguments.values(CONFIGURATION));
    } catch (IllegalArgumentException unusable) {
      throw new UsageException(String.valueOf(unusable.getMessage()));
    }
  }

  /** Returns the settings file that the user names. */
  Optional<String> configFile() throws UsageException {
    return arguments.value(CONFIG);
  }

  /**
   * Returns {@code settings} with what the options say put over them.
   *
   * @throws UsageException when an option has an unknown value or names an unknown rule
   */
  LintSettings over(LintSettings settings, RuleCatalogue catalogue) throws UsageException {
    LintSettings all = settings.withExcludes(excludes());
    if (arguments.has(INCLUDE_TESTS)) {
      all = all.withIncludeTests(true);
    }
    if (arguments.has(STRICT)) {
      all = all.withStrict(true);
    }
    Gate gate = over(settings.gate());
    all = all.withGate(any -> gate);
    Optional<String> minimumConfidence = arguments.value(MIN_CONFIDENCE);
    if (minimumConfidence.isPresent()) {
      all =
          all.withMinimumConfidence(
              Word.read("--min-confidence", minimumConfidence.get(), CONFIDENCES, Confidence::of));
    }
    Optional<String> minimumSeverity = arguments.value(MIN_SEVERITY);
    if (minimumSeverity.isPresent()) {
      all =
          all.withMinimumSeverity(
              Word.read("--min-severity", minimumSeverity.get(), SEVERITIES, Severity::of));
    }
    Optional<String> kafkaVersion = arguments.value(KAFKA_VERSION);
    if (kafkaVersion.isPresent()) {
      all = all.withKafkaVersion(version(kafkaVersion.get()));
    }
    return withRules(all, catalogue);
  }

  private Gate over(Gate inFile) throws UsageException {
    Gate gate = arguments.has(FAIL_ON_GAPS) ? inFile.withFailOnGaps(true) : inFile;
    gate = arguments.truth(FAIL_ON_INCOMPLETE).map(gate::withFailOnIncomplete).orElse(gate);
    gate = arguments.truth(FAIL_ON_STALE_BASELINE).map(gate::withFailOnStaleBaseline).orElse(gate);
    gate = arguments.truth(FAIL_ON_UNCHECKED).map(gate::withFailOnUnchecked).orElse(gate);
    Optional<String> failOn = arguments.value(FAIL_ON);
    return failOn.isEmpty()
        ? gate
        : gate.withFailOn(
            Word.read("--fail-on", failOn.get(), FailingLevel.words(), FailingLevel::of));
  }

  private LintSettings withRules(LintSettings settings, RuleCatalogue catalogue)
      throws UsageException {
    RuleSelection selection = new RuleSelection(arguments.values(SELECT), arguments.values(IGNORE));
    Optional<String> unknown = selection.unknownRule(catalogue);
    if (unknown.isPresent()) {
      throw new UsageException(unknown.get() + " 'eoslint rules' lists all rules.");
    }
    return selection.over(settings, catalogue);
  }

  private static KafkaVersion version(String text) throws UsageException {
    Optional<KafkaVersion> version = KafkaVersion.parse(text);
    if (version.isPresent()) {
      return version.get();
    }
    throw new UsageException(
        "'%s' is not a version of Apache Kafka such as '3.9' or '4.0.1'.".formatted(text));
  }
}
