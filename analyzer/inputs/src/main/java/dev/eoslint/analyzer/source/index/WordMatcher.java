package dev.eoslint.analyzer.source.index;

import com.google.common.base.Ascii;
import java.util.List;
import java.util.function.UnaryOperator;

/** Tells whether text in UTF-8 contains one of several words. */
public final class WordMatcher {

  private final UnaryOperator<String> folding;
  private final List<String> words;

  private WordMatcher(List<String> words, UnaryOperator<String> folding) {
    this.folding = folding;
    this.words =
        words.stream().map(word -> FileBytes.of(word).bytewise()).map(folding).distinct().toList();
  }

  /** Returns a matcher for which letter case counts. */
  public static WordMatcher caseSensitive(List<String> words) {
    return new WordMatcher(words, UnaryOperator.identity());
  }

  /** Returns a matcher for which the case of ASCII letters does not count. */
  public static WordMatcher ignoringCase(List<String> words) {
    return new WordMatcher(words, Ascii::toLowerCase);
  }

  /** Returns the length of the longest word in bytes, 0 without words. */
  public int longest() {
    return words.stream().mapToInt(String::length).max().orElse(0);
  }

  /** Returns whether the first {@code length} bytes contain a word. */
  public boolean matches(byte[] bytes, int length) {
    return !words.isEmpty()
        && words.stream()
            .anyMatch(folding.apply(new FileBytes(bytes, length).bytewise())::contains);
  }
}
