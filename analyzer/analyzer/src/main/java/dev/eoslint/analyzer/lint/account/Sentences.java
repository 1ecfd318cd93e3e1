package dev.eoslint.analyzer.lint.account;

import java.util.List;
import java.util.regex.Pattern;

/** Splits the reasons and steps of items. */
public final class Sentences {
  private static final Pattern BREAK = Pattern.compile("(?<=\\.) (?=\\p{Lu})");

  private Sentences() {}

  /** Returns the distinct sentences of a text, in their order. */
  public static List<String> of(String text) {
    return BREAK.splitAsStream(text).distinct().toList();
  }
}
