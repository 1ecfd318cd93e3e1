package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.index.WordMatcher;
import java.util.List;
import java.util.stream.Stream;

/**
 * The words that make a file worth understanding. A file that holds none of them is never decoded
 * or parsed unless a question leads to it.
 */
public final class TriggerWords {

  private static final WordMatcher NOTHING = WordMatcher.caseSensitive(List.of());

  private final WordMatcher java;
  private final WordMatcher configuration;

  private final List<String> configurationWords;

  private TriggerWords(WordMatcher java, List<String> configurationWords) {
    this.java = java;
    this.configuration = WordMatcher.ignoringCase(configurationWords);
    this.configurationWords = List.copyOf(configurationWords);
  }

  /**
   * Returns trigger words.
   *
   * @param javaWords what makes a Java file matter anywhere outside of comments, also inside longer
   *     words; letter case counts
   * @param configurationWords the same for files of all other kinds; letter case does not count
   */
  public static TriggerWords of(List<String> javaWords, List<String> configurationWords) {
    return new TriggerWords(WordMatcher.caseSensitive(javaWords), configurationWords);
  }

  /** Returns these words with more for the files that are not Java. */
  public TriggerWords withConfigurationWords(List<String> more) {
    return new TriggerWords(
        java, Stream.concat(configurationWords.stream(), more.stream()).toList());
  }

  WordMatcher matcher(FileKind kind) {
    return switch (kind) {
      case JAVA -> java;
      // A schema is read when code uses its class, and holds no settings. Other text is never
      // parsed.
      case MESSAGE_SCHEMA, OTHER_TEXT -> NOTHING;
      default -> configuration;
    };
  }
}
