package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The settings that three of the four main checks judge. */
public enum MainSetting {
  AUTO_COMMIT("enable.auto.commit", "autocommit", Set.of("auto-commit-in-transactional-loop")),
  ISOLATION_LEVEL(
      "isolation.level",
      "isolation",
      Set.of("pipeline-reads-uncommitted", "transactional-topic-read-uncommitted")),
  TRANSACTIONAL_ID(
      "transactional.id",
      "transaction",
      Set.of(
          "hardcoded-transactional-id",
          "fixed-transactional-id-with-replicas",
          "transactional-id-reused-across-files",
          "transactional-id-shared-in-process"));

  private final String key;
  private final String word;
  private final Set<String> rules;

  MainSetting(String key, String word, Set<String> rules) {
    this.key = key;
    this.word = word;
    this.rules = rules;
  }

  /** Returns Kafka's name for it. */
  public String key() {
    return key;
  }

  /** Returns the setting whose value a rule judges. */
  public static Optional<MainSetting> judgedBy(String rule) {
    return Stream.of(values()).filter(each -> each.rules.contains(rule)).findFirst();
  }

  /** Returns those that a line names, in the spelling of any framework or as a variable. */
  public static Stream<MainSetting> namedIn(String line) {
    return LibraryName.GUARANTEE_KEY.matches(line)
        ? Stream.of(values()).filter(each -> Words.withoutSeparators(line).contains(each.word))
        : Stream.empty();
  }
}
