package dev.eoslint.analyzer.project.gradle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the simple expressions of build scripts to templates, in which a variable is {@code
 * ${name}}. An expression that is not understood becomes a variable that is never defined.
 */
final class Expressions {
  private static final String UNKNOWN = "${?}";
  private static final Pattern STRING = Pattern.compile("[\"']([^\"']*+)[\"']");
  private static final Pattern INTERPOLATION =
      Pattern.compile("\\$\\{([^{}]*+)}|\\$([A-Za-z_][\\w.]*+)");
  private static final Pattern REFERENCE = Pattern.compile("([A-Za-z_][\\w.]*?)(?:\\.get\\(\\))?");
  private static final Pattern LOOKUP =
      Pattern.compile(
          "[\\w.]*?(?:[pP]roperty|properties|ext|extra)(?:\\.get)?[(\\[] ?[\"']([\\w.-]++)[\"']"
              + " ?[)\\]](?:\\.get\\(\\)| as String)?");
  private static final Pattern OWNER =
      Pattern.compile("^(?:rootProject\\.(?!name$|projectDir$)|project\\.)?(?:ext\\.|extra\\.)?");
  private static final Pattern WRAPPER =
      Pattern.compile(
          "(?:platform|enforcedPlatform|files?|listOf|setOf|arrayOf)? ?[(\\[](.*)[)\\]]");
  private static final Pattern FILE = Pattern.compile("(?:new )?File\\((.*)\\)");
  private static final Pattern NAMED = Pattern.compile("[\"']?([\\w.-]++)[\"']? ?[:=] ?(.*)");

  private Expressions() {}

  /** Returns the templates of comma-separated arguments, with lists flattened. */
  static List<String> values(String arguments) {
    return items(arguments).stream().map(Expressions::template).toList();
  }

  /** Returns the templates of named arguments or map entries. */
  static Map<String, String> named(String arguments) {
    Map<String, String> entries = new HashMap<>();
    for (String item : items(arguments)) {
      Matcher entry = NAMED.matcher(item);
      if (!isString(item)
          && entry.matches()
          && (split(item, ':').size() > 1 || split(item, '=').size() > 1)) {
        entries.put(entry.group(1), String.join(",", values(entry.group(2))));
      }
    }
    return entries;
  }

  /** Returns the contents of all string literals. */
  static List<String> strings(String text) {
    return STRING.matcher(text).results().map(match -> match.group(1)).toList();
  }

  /**
   * Returns the variable that an expression such as {@code ext['a']} or {@code project.a} names.
   */
  static Optional<String> variable(String expression) {
    return Stream.of(REFERENCE, LOOKUP)
        .map(pattern -> pattern.matcher(expression))
        .filter(Matcher::matches)
        .findFirst()
        .map(match -> OWNER.matcher(match.group(1)).replaceFirst(""));
  }

  private static List<String> items(String arguments) {
    List<String> items = new ArrayList<>();
    for (String item : split(arguments, ',')) {
      Matcher wrapper = WRAPPER.matcher(item);
      items.addAll(wrapper.matches() ? items(wrapper.group(1)) : List.of(item));
    }
    return items;
  }

  private static String template(String expression) {
    Matcher file = FILE.matcher(expression);
    if (file.matches()) {
      return String.join("/", values(file.group(1)));
    }
    return split(expression.replace(" as File", ""), '+').stream()
        .map(Expressions::operand)
        .collect(Collectors.joining());
  }

  private static String operand(String operand) {
    if (!isString(operand)) {
      return reference(operand);
    }
    return INTERPOLATION
        .matcher(operand.substring(1, operand.length() - 1))
        .replaceAll(match ->
            Matcher.quoteReplacement(reference(match.group(match.group(1) == null ? 2 : 1))));
  }

  private static String reference(String expression) {
    return variable(expression.strip()).map(name -> "${" + name + "}").orElse(UNKNOWN);
  }

  private static boolean isString(String text) {
    return text.length() > 1
        && isQuote(text.charAt(0))
        && ScriptParser.endOfString(text, 0) == text.length();
  }

  private static boolean isQuote(char character) {
    return character == '"' || character == '\'';
  }

  /** Splits at separators outside strings and brackets, and drops empty parts. */
  static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    int index = 0;
    while (index < text.length()) {
      char next = text.charAt(index);
      if (next == '(' || next == '[') {
        depth++;
      } else if (next == ')' || next == ']') {
        depth--;
      } else if (next == separator && depth == 0) {
        parts.add(text.substring(start, index).strip());
        start = index + 1;
      }
      index = isQuote(next) ? ScriptParser.endOfString(text, index) : index + 1;
    }
    parts.add(text.substring(start).strip());
    parts.removeIf(String::isEmpty);
    return parts;
  }
}
