package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.Lines;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the text of a properties file into comments and entries.
 *
 * <p>The syntax is that of {@link java.util.Properties#load(java.io.Reader)}, with its corners: a
 * line that holds nothing but a backslash is the start of a line that is still empty, and a
 * backslash at the end of the text is dropped.
 */
final class PropertiesScanner {

  /**
   * A key or a value.
   *
   * @param text without escapes
   * @param start offset of the first character
   * @param end offset after the last character
   * @param malformedEscape offset of an escape that Java would refuse
   */
  record Token(String text, int start, int end, Optional<Integer> malformedEscape) {}

  /** The key, and what separates it from the value. */
  private static final Pattern KEY =
      Pattern.compile("(?s)((?:[^=: \\t\\f\\\\]++|\\\\.?)*+)[ \\t\\f]*+[=:]?+[ \\t\\f]*+");

  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:u(\\p{XDigit}{4})|(.))");

  private final String content;
  private int position;
  private int commentStart = -1;
  private int commentEnd;

  /** The characters of the current logical line, without line ends and continuation marks. */
  private final StringBuilder line = new StringBuilder();

  /** The offset of each character of {@link #line} in the text. */
  private int[] offsets = new int[128];

  private int lineEnd;

  PropertiesScanner(String content) {
    this.content = content;
  }

  /** Goes to the next comment or entry and returns whether there is one. */
  boolean next() {
    line.setLength(0);
    commentStart = -1;
    boolean skipsBlanks = true;
    boolean continued = false;
    boolean afterBackslash = false;
    while (position < content.length()) {
      char character = content.charAt(position++);
      if (skipsBlanks) {
        if (isBlank(character) || (!continued && Lines.isEnd(character))) {
          continue;
        }
        skipsBlanks = false;
        continued = false;
      }
      if (line.isEmpty() && (character == '#' || character == '!')) {
        takeComment();
        return true;
      }
      if (!Lines.isEnd(character)) {
        append(character, position - 1);
        afterBackslash = character == '\\' && !afterBackslash;
      } else if (line.isEmpty()) {
        skipsBlanks = true;
      } else if (afterBackslash && position < content.length()) {
        dropLastIf(true);
        skipsBlanks = true;
        continued = true;
        afterBackslash = false;
        skipLineFeedAfter(character);
      } else {
        lineEnd = position - 1;
        dropLastIf(afterBackslash);
        return true;
      }
    }
    boolean found = !line.isEmpty();
    lineEnd = content.length();
    dropLastIf(afterBackslash);
    return found;
  }

  /** Returns whether {@link #next()} found a comment. */
  boolean isComment() {
    return commentStart >= 0;
  }

  /** Returns the offset of the {@code #} or {@code !}. */
  int commentStart() {
    return commentStart;
  }

  /** Returns the offset of the end of the comment's line. */
  int commentEnd() {
    return commentEnd;
  }

  /** Returns the key of the entry. */
  Token key() {
    return token(0, parts().end(1));
  }

  /** Returns the value of the entry. */
  Token value() {
    return token(parts().end(), line.length());
  }

  private MatchResult parts() {
    return KEY.matcher(line).results().findFirst().orElseThrow();
  }

  private Token token(int from, int to) {
    Matcher escapes = ESCAPE.matcher(line.substring(from, to));
    Optional<Integer> malformed =
        escapes
            .results()
            .filter(escape -> "u".equals(escape.group(2)))
            .map(escape -> offsets[from + escape.start()])
            .findFirst();
    String text = escapes.replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape)));
    int start = from < line.length() ? offsets[from] : lineEnd;
    return new Token(text, start, to > from ? offsets[to - 1] + 1 : start, malformed);
  }

  private static String unescaped(MatchResult escape) {
    if (escape.group(1) != null) {
      return String.valueOf((char) Integer.parseInt(escape.group(1), 16));
    }
    return "tnrf".contains(escape.group(2)) ? escape.group().translateEscapes() : escape.group(2);
  }

  private void takeComment() {
    commentStart = position - 1;
    position = Lines.endOf(content, position);
    commentEnd = position;
  }

  private void append(char character, int offset) {
    if (line.length() == offsets.length) {
      offsets = Arrays.copyOf(offsets, offsets.length * 2);
    }
    offsets[line.length()] = offset;
    line.append(character);
  }

  private void dropLastIf(boolean backslash) {
    line.setLength(line.length() - (backslash ? 1 : 0));
  }

  private void skipLineFeedAfter(char character) {
    if (character == '\r' && content.charAt(position) == '\n') {
      position++;
    }
  }

  private static boolean isBlank(char character) {
    return character == ' ' || character == '\t' || character == '\f';
  }
}
