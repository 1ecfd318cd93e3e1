package dev.eoslint.analyzer.source;

import java.util.ArrayList;
import java.util.List;

/**
 * A comment or a quoted literal in a JVM language, including its delimiters.
 *
 * @param start offset of the first character
 * @param end offset after the last character
 * @param opener the delimiter that opens it
 */
public record FreeText(int start, int end, String opener) {

  private static final List<String> OPENERS = List.of("//", "/*", "\"\"\"", "'''", "\"", "'");

  /**
   * Returns the comments and literals of {@code source} in order, in linear time. The source need
   * not compile.
   */
  public static List<FreeText> in(String source) {
    List<FreeText> found = new ArrayList<>();
    int offset = 0;
    while (offset < source.length()) {
      String opener = openerAt(source, offset);
      if (opener.isEmpty()) {
        offset++;
      } else {
        int end = endOf(source, opener, offset + opener.length());
        found.add(new FreeText(offset, end, opener));
        offset = end;
      }
    }
    return found;
  }

  /** Returns whether this is a comment rather than a literal. */
  public boolean isComment() {
    return opener.startsWith("/");
  }

  private static String openerAt(String source, int offset) {
    char first = source.charAt(offset);
    if (first != '/' && first != '"' && first != '\'') {
      return "";
    }
    return OPENERS.stream()
        .filter(opener -> source.startsWith(opener, offset))
        .findFirst()
        .orElse("");
  }

  private static int endOf(String source, String opener, int from) {
    String closer =
        switch (opener) {
          case "//" -> "\n";
          case "/*" -> "*/";
          default -> opener;
        };
    boolean singleLine = closer.length() == 1;
    boolean escapes = closer.equals(opener);
    int offset = from;
    while (offset < source.length()) {
      char character = source.charAt(offset);
      if (singleLine && (character == '\n' || character == '\r')) {
        return offset;
      }
      if (source.startsWith(closer, offset)) {
        return offset + closer.length();
      }
      offset += escapes && character == '\\' ? 2 : 1;
    }
    return source.length();
  }
}
