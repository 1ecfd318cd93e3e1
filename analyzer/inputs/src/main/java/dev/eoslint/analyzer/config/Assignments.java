package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds where a text gives a name a value, without knowing its language. A name that is only read,
 * compared or printed gets none.
 */
public final class Assignments {
  /** A whole name that is not the start of a reference. */
  private static final Pattern NAME =
      Pattern.compile("(?<![\\w.$%-])(?<!\\$[{(])(-D|--)?([A-Za-z_][\\w.-]*+)");

  private static final Pattern OPERATOR =
      Pattern.compile("[\\]\"'\\\\]*+[ \\t]*+(?:[:?+]=|=>|=(?!=)|:(?![-:/]))[ \\t]*+");

  /** What stands before a name whose value follows without an operator: a command, call or tag. */
  private static final Pattern SETTER =
      Pattern.compile(
          "(?i)(?:\\b(?:setx?|setenv|env|put)[ \\t]++[\"']?[\\w/-]*?|\\b(?:set|with|add|put)\\w*+\\([\"']|<)$");

  private static final Pattern SEPARATOR = Pattern.compile("(?:[\"']?[ \\t,]++|>)(?!-)");

  /** Platforms list variables as items with a name and a value. */
  private static final Pattern ITEM =
      Pattern.compile(
          "(?i)(?:name|key)[\"'\\\\]*+[ \\t]*+[:=][ \\t]*+[\"'\\\\]*+(?:[\\w/${}.-]*/)?$");

  private static final Pattern VALUE_OF_ITEM =
      Pattern.compile("(?i)\\b(?:(name)|\\w*?value(from)?)[\"'\\\\]*+[ \\t]*+[:=][ \\t]*+");

  private static final Pattern FIELD_OF_POD =
      Pattern.compile("\\s*+[{\"\\s]*+fieldRef\\b[^}]{0,80}?metadata\\.(?:name|uid)\\b");

  private static final Pattern VALUE =
      Pattern.compile(
          "\\\\?\"([^\"\\\\\\r\\n]*+)|'([^'\\r\\n]*+)|((?:\\$?\\{[^}\\r\\n]*+}++|\\$\\([^)\\r\\n]*+\\)|[^\\s,;\"'<\\\\}\\])])*+)");

  private static final Pattern PROSE =
      Pattern.compile(
          "(?i)[\\s@\"-]*+(?:(?:echo|printf?|console\\.log|write-host)\\b[^>|]*+|(?:description|help|comment)\"?\\s*+[:=].*+)");

  /** How many characters before a name and after it can belong to its assignment. */
  private static final int REACH = 160;

  /** The value of an item that refers to something else, such as a secret. */
  private static final String REFERENCE = "${}";

  private Assignments() {}

  /** Returns those that start in a line of a text without comments. */
  public static List<Assignment> in(SourceText text, int number) {
    String line = text.line(number);
    if (PROSE.matcher(line).matches()) {
      return List.of();
    }
    List<Assignment> found = new ArrayList<>();
    int start = text.offset(number, 1);
    Site site = new Site(text.path(), number, 1, number, 1);
    boolean script = FileKind.SHELL.isOf(text.path()) || text.content().startsWith("#!");
    ShellQuotes quotes = new ShellQuotes();
    int read = 0;
    for (Matcher name = NAME.matcher(line); name.find(); ) {
      quotes.read(line.substring(read, name.end()));
      read = name.end();
      boolean byShell = script && !quotes.open().equals("'") && !line.startsWith("='", read);
      String written = name.group(2);
      boolean option = name.group(1) != null;
      String before = line.substring(Math.max(name.start() - REACH, 0), name.start());
      String after = textAfter(start + name.end(), text.content());
      int nameStart = start + name.start();
      valueOf(before, option, after)
          .or(() ->
              ITEM.matcher(before).find()
                  ? valueOfItem(ListItems.untilEnd(after))
                      .or(() ->
                          valueOfItem(ListItems.sinceStart(textBefore(nameStart, text.content()))))
                  : Optional.empty())
          .flatMap(value -> ownPart(written, value))
          .ifPresent(value -> found.add(new Assignment(written, value, option, byShell, site)));
    }
    return found;
  }

  /**
   * Returns the text within reach of a name, with one blank for each run, so that comments and
   * indentation use none of it.
   */
  private static String textAfter(int end, String text) {
    StringBuilder after = new StringBuilder();
    for (int at = end; at < text.length() && after.length() < 2 * REACH; at++) {
      if (text.charAt(at) != ' ' || text.charAt(at - 1) != ' ') {
        after.append(text.charAt(at));
      }
    }
    return after.toString();
  }

  private static String textBefore(int start, String text) {
    return text.substring(Math.max(start - 4 * REACH, 0), start);
  }

  private static Optional<String> valueOf(String before, boolean option, String after) {
    Matcher operator = OPERATOR.matcher(after);
    Matcher separator = SEPARATOR.matcher(after);
    if (operator.lookingAt()) {
      return Optional.of(valueAt(after, operator.end()));
    } else if (separator.lookingAt() && (option || SETTER.matcher(before).find())) {
      return Optional.of(valueAt(after, separator.end()));
    }
    return Optional.empty();
  }

  /** Returns the value in a part of an item, unless the name of another comes first. */
  private static Optional<String> valueOfItem(String part) {
    Matcher member = VALUE_OF_ITEM.matcher(part);
    if (!member.find() || member.group(1) != null) {
      return Optional.empty();
    } else if (member.group(2) == null) {
      return Optional.of(valueAt(part, member.end()));
    }
    return Optional.of(
        FIELD_OF_POD.matcher(part.substring(member.end())).lookingAt() ? "${HOSTNAME}" : REFERENCE);
  }

  private static String valueAt(String text, int offset) {
    Matcher value = VALUE.matcher(text).region(offset, text.length());
    return value.lookingAt()
        ? Stream.of(value.group(1), value.group(2), value.group(3))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("")
        : "";
  }

  /** Returns what a value adds to the variable that it passes on: its default, or nothing. */
  private static Optional<String> ownPart(String name, String value) {
    if (value.equals("$" + name) || value.equals("${" + name + "}")) {
      return Optional.empty();
    }
    String opening = "${" + name + ":";
    return Optional.of(
        value.startsWith(opening) && value.endsWith("}")
            ? value.substring(opening.length(), value.length() - 1).replaceFirst("^[-=]", "")
            : value);
  }
}
