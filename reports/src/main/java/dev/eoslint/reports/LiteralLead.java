package dev.eoslint.reports;

import dev.eoslint.analyzer.source.FreeText;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The code before a literal that says what it is for, without comments.
 *
 * @param statement its statement so far; for a returned value, also the head of the block
 * @param takers the same without earlier sentences and finished links of a chain, so that {@code
 *     header("Authorization", token).uri(} says nothing against the address that follows
 */
record LiteralLead(String statement, String takers) {

  /** How many characters before a literal are read. */
  private static final int REACH = 2_000;

  /** Other than a block of statements, these give a value to the name before the brace. */
  private static final Pattern VALUE_IN_BRACES = Pattern.compile("\\{\\s*+(?:return\\s*+)?[\"']");

  /** The end of a text that the next literal continues with a value: {@code password='}. */
  private static final Pattern OPEN_ENTRY =
      Pattern.compile("(?<![\\w.-])[\\w.-]++[\\\\\"' ]*+[=:][\\\\\"' ]*+$");

  private static final Pattern LINK = Pattern.compile("\\)\\s*+\\.");

  /** Takes the comments and literals of {@code source} in order, {@code literal} among them. */
  static LiteralLead of(FreeText literal, String source, List<FreeText> freeText) {
    int from = Math.max(literal.start() - REACH, 0);
    StringBuilder all = new StringBuilder(source.substring(from, literal.start()));
    StringBuilder code = new StringBuilder(all);
    StringBuilder takers = new StringBuilder(all);
    int index =
        Collections.binarySearch(freeText, literal, Comparator.comparingInt(FreeText::start));
    while (--index >= 0 && freeText.get(index).end() > from) {
      FreeText earlier = freeText.get(index);
      int start = Math.max(earlier.start() - from, 0);
      int end = earlier.end() - from;
      String text = all.substring(start, end);
      blank(code, start, end);
      if (earlier.isComment()) {
        blank(all, start, end);
        blank(takers, start, end);
      } else if (text.contains(" ")) {
        Matcher entry = OPEN_ENTRY.matcher(text);
        blank(takers, start, entry.find() ? start + entry.start() : end);
      }
    }
    blankFinishedLinks(code, takers);
    int start = code.length();
    while (start > 0 && !endsStatement(code.charAt(start - 1), source, from + start - 1)) {
      start--;
    }
    return new LiteralLead(all.substring(start), takers.substring(start));
  }

  private static boolean endsStatement(char character, String source, int offset) {
    return character == ';'
        || character == '}'
        || (character == '{'
            && !VALUE_IN_BRACES.matcher(source).region(offset, source.length()).lookingAt());
  }

  private static void blankFinishedLinks(StringBuilder code, StringBuilder takers) {
    Deque<Integer> open = new ArrayDeque<>();
    int name = 0;
    for (int index = 0; index < code.length(); index++) {
      char character = code.charAt(index);
      if (character == '(') {
        open.push(name);
      } else if (character == ')' && !open.isEmpty()) {
        int start = open.pop();
        if (LINK.matcher(code).region(index, code.length()).lookingAt()) {
          blank(takers, start, index + 1);
        }
      }
      if (!Character.isJavaIdentifierPart(character)) {
        name = index + 1;
      }
    }
  }

  private static void blank(StringBuilder text, int start, int end) {
    text.replace(start, end, " ".repeat(end - start));
  }
}
