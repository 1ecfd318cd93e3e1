package dev.eoslint.analyzer.lint;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The top-level keys of the settings file, shared by its reader and its schema. */
enum SettingKey {
  ACTIVE_PROFILES("activeProfiles", "The Spring profiles that are active together in production."),
  CONFIGURATION(
      "configuration",
      "The files that applications get in production: one list, or one per folder."),
  DOCS_URL("docsUrl", "Where the rule pages are published."),
  EFFECTS("effects", "Classes whose calls have effects outside Kafka."),
  EXCLUDE("exclude", "Patterns of paths that are not read."),
  FAIL_ON("failOn", "The lowest severity that fails the run."),
  FAIL_ON_GAPS(
      "failOnGaps", "Whether the run fails if a whole file or Kafka client was not checked."),
  FAIL_ON_INCOMPLETE(
      "failOnIncomplete",
      "Whether a file that could not be analyzed fails the run. By default it does, unless a comment accepts it."),
  FAIL_ON_STALE_BASELINE(
      "failOnStaleBaseline",
      "Whether a baseline that needs pruning fails the run. By default, only the entry of a fixed mistake does."),
  FAIL_ON_UNCHECKED(
      "failOnUnchecked",
      "Whether each place of a main check that was not checked is an error. By default it is a warning, unless the code visibly applies the cure."),
  GUARANTEES("guarantees", "The guarantees that pipelines must keep, by id or name."),
  INCLUDE_TESTS("includeTests", "Whether test sources are analyzed."),
  INSTANCES("instances", "How many instances run at once: one number, or one per folder."),
  KAFKA_VERSION("kafkaVersion", "The version of the Kafka clients."),
  MINIMUM_CONFIDENCE("minimumConfidence", "Findings of lower confidence are hidden."),
  MINIMUM_SEVERITY("minimumSeverity", "Findings of lower severity are not looked for."),
  OVERRIDES("overrides", "Rule settings for some paths. The last match wins."),
  PEERS("peers", "The JSON maps of other repositories: files, folders or patterns."),
  READ_LIBRARIES("readLibraries", "Whether the jars of the class path are read, if one is known."),
  RULES("rules", "Turns rules or groups of rules on or off, or sets their severity."),
  STRICT("strict", "Whether findings on less reliable evidence are warnings instead of infos."),
  TRANSACTIONAL_TOPICS(
      "transactionalTopics",
      "Topics that other projects write in transactions: names, or patterns with *.");

  private static final Set<SettingKey> SCALARS =
      Set.of(
          DOCS_URL,
          FAIL_ON,
          FAIL_ON_GAPS,
          FAIL_ON_INCOMPLETE,
          FAIL_ON_STALE_BASELINE,
          FAIL_ON_UNCHECKED,
          INCLUDE_TESTS,
          KAFKA_VERSION,
          MINIMUM_CONFIDENCE,
          MINIMUM_SEVERITY,
          READ_LIBRARIES,
          STRICT);

  private final String word;
  private final String description;

  SettingKey(String word, String description) {
    this.word = word;
    this.description = description;
  }

  static Optional<SettingKey> of(String word) {
    return Stream.of(values()).filter(key -> key.word.equals(word)).findFirst();
  }

  static List<String> words() {
    return Stream.of(values()).map(SettingKey::word).toList();
  }

  String word() {
    return word;
  }

  String description() {
    return description;
  }

  boolean isScalar() {
    return SCALARS.contains(this);
  }
}
