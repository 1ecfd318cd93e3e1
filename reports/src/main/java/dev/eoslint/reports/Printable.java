package dev.eoslint.reports;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes text harmless that comes from the analysed sources.
 *
 * <p>A file under analysis must not be able to move the cursor, colour the terminal, reverse the
 * reading direction, fake a second line, or give a command to the CI server that reads the log.
 */
public final class Printable {

  private static final char REPLACEMENT = '\uFFFD';

  /**
   * GitHub Actions, Azure Pipelines and TeamCity obey {@code ##[}, {@code ##vso[} and {@code
   * ##teamcity[} anywhere in a line.
   */
  private static final Pattern INLINE_COMMAND = Pattern.compile("##(?=[a-zA-Z]*+\\[)");

  /** GitHub Actions trims a line before it looks for a workflow command. */
  private static final Pattern LEADING_COMMAND = Pattern.compile("^\\h*+::");

  private Printable() {}

  /** Returns a text of several lines, such as an error message, with each line made harmless. */
  public static String lines(String text) {
    return text.lines().map(Printable::oneLine).collect(Collectors.joining("\n"));
  }

  /**
   * Returns a path that is safe at the start of a line and, where possible, still names its file.
   */
  static String path(String path) {
    return oneLine(LEADING_COMMAND.matcher(path).find() ? "./" + path : path);
  }

  /** Returns {@code text} on one line, with nothing in it that a terminal obeys. */
  static String oneLine(String text) {
    return withoutLeadingCommand(replace(text, ' '));
  }

  /** Returns a line that GitHub Actions does not take for a command such as {@code ::error::}. */
  static String withoutLeadingCommand(String line) {
    return LEADING_COMMAND.matcher(line).replaceFirst(REPLACEMENT + ":");
  }

  /** Returns a line of a source file as it is, tabs included, but for what a terminal obeys. */
  static String sourceLine(String line) {
    return replace(line, '\t');
  }

  private static String replace(String text, char forTab) {
    StringBuilder result = new StringBuilder(text.length());
    for (int index = 0; index < text.length(); index++) {
      char character = text.charAt(index);
      if (character == '\t') {
        result.append(forTab);
      } else if (character == '\n' || character == '\r') {
        result.append(' ');
      } else {
        result.append(isObeyed(character) ? REPLACEMENT : character);
      }
    }
    return INLINE_COMMAND.matcher(result).replaceAll("#" + REPLACEMENT);
  }

  static boolean isObeyed(char character) {
    boolean printableAscii = character >= ' ' && character <= '~';
    return !printableAscii
        && (Character.isISOControl(character)
            || isDirectionMark(character)
            || Character.getType(character) == Character.LINE_SEPARATOR
            || Character.getType(character) == Character.PARAGRAPH_SEPARATOR);
  }

  private static boolean isDirectionMark(char character) {
    return character == '\u061C'
        || character == '\u200E'
        || character == '\u200F'
        || (character >= '\u202A' && character <= '\u202E')
        || (character >= '\u2066' && character <= '\u2069');
  }
}
