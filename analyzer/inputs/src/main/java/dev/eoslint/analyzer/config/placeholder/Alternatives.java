package dev.eoslint.analyzer.config.placeholder;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes as one text that an entry has one of several values. {@link Placeholders} reads it as a
 * choice, and any other reader as an expression that it does not understand.
 */
public final class Alternatives {
  private static final String SEPARATOR = "\0";
  private static final String START = "#{" + SEPARATOR;
  private static final String END = "}";

  private Alternatives() {}

  /** Returns the text for either of two, which may be such texts themselves. */
  public static String either(String one, String other) {
    return Stream.of(one, other)
        .flatMap(text -> in(text).stream())
        .distinct()
        .collect(Collectors.joining(SEPARATOR, START, END));
  }

  /** Returns the texts that {@code text} stands for: itself, if it is an ordinary one. */
  static List<String> in(String text) {
    return text.startsWith(START) && text.endsWith(END)
        ? List.of(text.substring(START.length(), text.length() - END.length()).split(SEPARATOR, -1))
        : List.of(text);
  }
}
