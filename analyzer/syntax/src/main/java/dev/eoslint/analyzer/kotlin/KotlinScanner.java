package dev.eoslint.analyzer.kotlin;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.source.Lines;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the code of a Kotlin file from its comments and strings, and pairs its brackets. */
final class KotlinScanner {
  private static final Pattern CHARACTER = Pattern.compile("'(?:\\\\u....|\\\\.|[^'\\n])'");

  private final String content;
  private final StringBuilder code;
  private final Map<Integer, Integer> comments = new LinkedHashMap<>();
  private final Map<Integer, Integer> partners = new HashMap<>();

  /**
   * The offsets of the brackets and strings that are open. A template in a string is code again.
   */
  private final Deque<Integer> open = new ArrayDeque<>();

  KotlinScanner(String content) {
    this.content = content;
    this.code = new StringBuilder(content);
    int index = 0;
    while (index < content.length()) {
      index =
          !open.isEmpty() && content.charAt(open.peek()) == '"'
              ? inString(index, open.peek())
              : inCode(index);
    }
  }

  String code() {
    return code.toString();
  }

  Map<Integer, Integer> comments() {
    return Collections.unmodifiableMap(comments);
  }

  /** Returns the offset of the bracket that pairs with one; for any other offset, itself. */
  int partnerOf(int offset) {
    return partners.getOrDefault(offset, offset);
  }

  private int inCode(int index) {
    char character = content.charAt(index);
    if (content.startsWith("//", index) || content.startsWith("/*", index)) {
      int end = content.charAt(index + 1) == '/' ? Lines.endOf(content, index) : endOfBlock(index);
      comments.put(index, end);
      return blank(index, end);
    } else if (character == '\'') {
      Matcher literal = CHARACTER.matcher(content).region(index, content.length());
      return literal.lookingAt() ? blank(index + 1, literal.end() - 1) + 1 : index + 1;
    } else if (character == '`') {
      int end = content.indexOf('`', index + 1);
      return end < 0 || end > Lines.endOf(content, index) ? index + 1 : end + 1;
    } else if ("([{\"".indexOf(character) >= 0) {
      open.push(index);
      return index + (isRaw(index) ? 3 : 1);
    } else if (")]}".indexOf(character) >= 0 && !open.isEmpty()) {
      close(index);
    }
    return index + 1;
  }

  private int inString(int index, int start) {
    boolean raw = isRaw(start);
    if (content.startsWith("${", index)) {
      open.push(index + 1);
      return index + 2;
    } else if (raw
        ? isRaw(index) && !isRaw(index + 1)
        : content.charAt(index) == '"' || content.charAt(index) == '\n') {
      int last = raw ? index + 2 : index;
      close(last);
      return last + 1;
    }
    return blank(
        index, Math.min(content.length(), index + (!raw && content.charAt(index) == '\\' ? 2 : 1)));
  }

  private boolean isRaw(int quote) {
    return content.startsWith("\"\"\"", quote);
  }

  private void close(int index) {
    int start = open.pop();
    partners.put(start, index);
    partners.put(index, start);
  }

  /** Kotlin's block comments nest. */
  private int endOfBlock(int start) {
    int index = start + 2;
    for (int depth = 1; depth > 0 && index < content.length(); ) {
      int change = content.startsWith("/*", index) ? 1 : content.startsWith("*/", index) ? -1 : 0;
      depth += change;
      index += change == 0 ? 1 : 2;
    }
    return index;
  }

  @CanIgnoreReturnValue
  private int blank(int from, int to) {
    for (int index = from; index < to; index++) {
      if (!Character.isWhitespace(content.charAt(index))) {
        code.setCharAt(index, ' ');
      }
    }
    return to;
  }
}
