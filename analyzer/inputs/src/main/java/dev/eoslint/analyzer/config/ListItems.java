package dev.eoslint.analyzer.config;

import java.util.regex.Pattern;

/**
 * Finds the bounds of an item in a list, without knowing the language: braces as in JSON and HCL, a
 * dash as in YAML, or a header as in TOML.
 */
final class ListItems {
  private static final Pattern OPENING_LINE = Pattern.compile("(?:^|[\\r\\n])\\h*+(?:-\\s|\\[\\[)");

  private ListItems() {}

  /** Returns the end of a text from the start of its last open item; nothing if it has none. */
  static String sinceStart(String text) {
    int depth = 0;
    for (int at = text.length() - 1; at >= 0; at--) {
      depth -= nesting(text.charAt(at));
      if (depth < 0 || (depth == 0 && opensAt(at, text))) {
        return text.substring(at);
      }
    }
    return "";
  }

  /** Returns the start of a text up to the end of the item that it begins in. */
  static String untilEnd(String text) {
    int depth = 0;
    for (int at = 0; at < text.length(); at++) {
      depth += nesting(text.charAt(at));
      if (depth < 0 || (depth == 0 && opensAt(at, text))) {
        return text.substring(0, at);
      }
    }
    return text;
  }

  private static int nesting(char character) {
    return switch (character) {
      case '{' -> 1;
      case '}' -> -1;
      default -> 0;
    };
  }

  private static boolean opensAt(int at, String text) {
    return OPENING_LINE
        .matcher(text)
        .useAnchoringBounds(false)
        .region(at, text.length())
        .lookingAt();
  }
}
