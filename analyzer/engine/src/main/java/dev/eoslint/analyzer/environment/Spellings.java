package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Regular expressions for the ways in which a file can write the name of a setting. */
final class Spellings {
  private static final Pattern SEPARATOR = Pattern.compile("[._-]");
  private static final String END_OF_KEY = "[^a-z0-9,:.\\[]*+[:.\\[]";

  private Spellings() {}

  /**
   * Returns the expression for a whole name. An environment variable has one spelling, while {@code
   * APP_TX_ID} also sets {@code app.txId}.
   */
  static String of(String name) {
    return name.equals(name.toUpperCase(Locale.ROOT))
        ? Pattern.quote(name)
        : SEPARATOR
            .splitAsStream(Words.dividedBy('-', name))
            .map(Pattern::quote)
            .collect(Collectors.joining("[._-]?", "(?iu:", ")"));
  }

  /**
   * Returns a pattern for each word of a key in YAML or JSON, where the key can be nested at any of
   * them. It does not match the word in prose or in a value, so most data need not be parsed.
   */
  static List<Pattern> inNestedKey(List<String> words) {
    return IntStream.range(0, words.size())
        .mapToObj(index ->
            "(?i)%s(?:%s%s)"
                .formatted(
                    relaxed(words.get(index)),
                    END_OF_KEY,
                    index + 1 < words.size() ? "|[^a-z0-9]*+" + relaxed(words.get(index + 1)) : ""))
        .map(Pattern::compile)
        .toList();
  }

  /** Returns the expression for a word of letters and digits, which Spring lets dashes divide. */
  private static String relaxed(String word) {
    return word.chars().mapToObj(Character::toString).collect(Collectors.joining("[_-]*+"));
  }
}
