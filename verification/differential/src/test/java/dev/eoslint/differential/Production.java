package dev.eoslint.differential;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way to write a statement or an expression. README.md describes the notation.
 *
 * @param origin its file and line
 * @param sort what it is, such as {@code do} for statements or {@code int}
 * @param members what it adds to the program's class
 */
record Production(
    String origin, String sort, String code, String members, Scope needs, List<Hole> holes) {
  static final Pattern HOLE = Pattern.compile("\\$(\\$?)([a-z]{2,})");
  private static final Pattern OBSERVATION = Pattern.compile("\\[\\[(\\w+) (.*?)]]");
  private static final Pattern ASSIGNED =
      Pattern.compile("\\b(num|flag|text|mode|return(?=;))\\b(?!#)");
  private static final Pattern FINAL =
      Pattern.compile("(?<!\\.)\\b(box|other|list|map|array|held|count)\\b(?!#)");

  /** Where code stands. Each sees the variables of those before it. */
  enum Scope {
    STATIC,
    LAMBDA,
    METHOD
  }

  record Hole(String sort, Scope scope) {}

  static Production of(String origin, String sort, String writtenCode, String writtenMembers) {
    String code = observed(writtenCode);
    String members = observed(writtenMembers);
    String own = HOLE.matcher(code).replaceAll("");
    Scope needs =
        ASSIGNED.matcher(own).find()
            ? Scope.METHOD
            : FINAL.matcher(own).find() ? Scope.LAMBDA : Scope.STATIC;
    return new Production(
        origin,
        sort,
        code,
        members,
        needs,
        Stream.concat(holes(code, Scope.METHOD), holes(members, Scope.STATIC)).toList());
  }

  private static Stream<Hole> holes(String text, Scope scope) {
    return HOLE.matcher(text)
        .results()
        .filter(hole -> !hole.group(2).equals("id"))
        .map(hole -> new Hole(hole.group(2), hole.group(1).isEmpty() ? scope : Scope.LAMBDA));
  }

  /**
   * The checker shows its values only by the branches that it takes, so each value is tested too.
   */
  private static String observed(String text) {
    return OBSERVATION
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                switch (match.group(1)) {
                  case "bool" -> "if (" + match.group(2) + ") $mark; else $mark;";
                  case "int" -> seen("int", match.group(2), "seen# > $small");
                  case "str" -> seen("String", match.group(2), "$word.equals(seen#)");
                  case "mode" -> seen("Mode", match.group(2), "seen# == Mode.A");
                  default -> throw new IllegalArgumentException("Unknown sort in " + match.group());
                }))
        .replace("$mark", "mark($id)");
  }

  private static String seen(String type, String value, String test) {
    return "{ %s seen# = %s; see($id, seen#); if (%s) $mark; else $mark; }"
        .formatted(type, value, test);
  }
}
