package dev.eoslint.analyzer.config.placeholder;

import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a text into literals and placeholders, and evaluates them from left to right. */
final class PlaceholderParser {

  private static final int MAXIMUM_DEPTH = 20;

  private static final Pattern KUBERNETES_VARIABLE =
      Pattern.compile("\\$\\(([A-Za-z_][A-Za-z0-9_.-]*)\\)");
  private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$([A-Za-z_][A-Za-z0-9_]*)");
  private static final Pattern SHELL_SUBSTITUTION =
      Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])((?s:.*)))?");
  private static final Pattern WINDOWS_VARIABLE = Pattern.compile("%([A-Z_][A-Z0-9_]*)%");
  private static final Pattern FILTERED_NAME =
      Pattern.compile("(?<![\\w@.])@([A-Za-z][\\w.-]*+)@(?![\\w@])");

  private final String text;
  private final PlaceholderSyntax syntax;
  private final int depth;
  private final PlaceholderEvaluator values;
  private final List<Value> parts = new ArrayList<>();
  private final StringBuilder literal = new StringBuilder();

  private PlaceholderParser(
      String text, PlaceholderSyntax syntax, int depth, PlaceholderEvaluator values) {
    this.values = values;
    this.text = text;
    this.syntax = syntax;
    this.depth = depth;
  }

  static Value parse(String text, PlaceholderSyntax syntax, PlaceholderEvaluator values) {
    return new PlaceholderParser(text, syntax, 0, values).value();
  }

  private Value nested(String inner) {
    return depth >= MAXIMUM_DEPTH
        ? values.unknown()
        : new PlaceholderParser(inner, syntax, depth + 1, values).value();
  }

  private Value value() {
    int position = 0;
    while (position < text.length()) {
      int end = placeholder(position);
      if (end == position) {
        literal.append(text.charAt(position));
        end++;
      }
      position = end;
    }
    flushLiteral();
    return parts.isEmpty() ? values.literal("") : Value.concatenation(parts);
  }

  /** Takes what starts at {@code start} and returns the offset after it; {@code start} if none. */
  private int placeholder(int start) {
    return switch (text.charAt(start)) {
      case '\\' -> escape(start);
      case '$' -> dollar(start);
      case '#' -> text.startsWith("#{", start) ? expression(start) : start;
      case '{' -> template(start);
      case '%' -> variable(start, WINDOWS_VARIABLE);
      case '@' -> filtered(start);
      default -> start;
    };
  }

  /** A backslash keeps a placeholder from being one (Spring Framework 6.2 and MicroProfile). */
  private int escape(int start) {
    if (syntax != PlaceholderSyntax.PROPERTIES || !text.startsWith("${", start + 1)) {
      return start;
    }
    literal.append("${");
    return start + 3;
  }

  private int dollar(int start) {
    boolean doubled = text.startsWith("$$", start);
    if (doubled && syntax == PlaceholderSyntax.SHELL) {
      literal.append('$');
      return start + 2;
    }
    if (text.startsWith("$$(", start)) {
      literal.append("$(");
      return start + 3;
    }
    if (text.startsWith("${", start) && !text.startsWith("${{", start)) {
      return substitution(start);
    }
    int end = variable(start, KUBERNETES_VARIABLE);
    return end == start && syntax == PlaceholderSyntax.SHELL
        ? variable(start, SHELL_VARIABLE)
        : end;
  }

  private int substitution(int start) {
    int close = closingBrace(start + 2);
    if (close < 0) {
      return start;
    }
    String inner = text.substring(start + 2, close);
    add(
        switch (syntax) {
          case PROPERTIES -> propertyReference(inner);
          case CONFIG_PROVIDER -> providerReference(inner);
          case SHELL -> shellReference(inner);
        });
    return close + 1;
  }

  private Value propertyReference(String inner) {
    int colon = topLevelColon(inner);
    String name = (colon < 0 ? inner : inner.substring(0, colon)).replace("\\:", ":");
    Optional<Supplier<Value>> defaultValue =
        colon < 0 ? Optional.empty() : Optional.of(() -> nested(inner.substring(colon + 1)));
    return nested(name.strip())
        .text()
        .map(known -> values.reference(known, defaultValue))
        .orElseGet(values::unknown);
  }

  private Value providerReference(String inner) {
    String name = inner.startsWith("env:") ? inner.substring("env:".length()) : inner;
    return values.reference(name.strip(), Optional.empty());
  }

  private Value shellReference(String inner) {
    Matcher matcher = SHELL_SUBSTITUTION.matcher(inner);
    if (!matcher.matches()) {
      return values.unknown();
    }
    String operator = matcher.group(2);
    if (operator == null || operator.endsWith("?")) {
      return values.reference(matcher.group(1), Optional.empty());
    }
    return operator.endsWith("+")
        ? values.unknown()
        : values.reference(matcher.group(1), Optional.of(() -> nested(matcher.group(3))));
  }

  private int expression(int start) {
    int close = closingBrace(start + 2);
    if (close < 0) {
      return start;
    }
    add(
        nested(text.substring(start + 2, close))
            .text()
            .map(values::expression)
            .orElseGet(values::unknown));
    return close + 1;
  }

  private int template(int start) {
    if (text.startsWith("{%", start) && text.indexOf("%}", start) > 0) {
      add(values.unknown());
      return text.indexOf("%}", start) + 2;
    }
    int close = text.startsWith("{{", start) ? text.indexOf("}}", start + 2) : -1;
    if (close < 0) {
      return start;
    }
    add(new TemplateExpression(values).parse(text.substring(start + 2, close)));
    return close + 2;
  }

  private int filtered(int start) {
    Matcher mark = BuildValues.MARK.matcher(text).region(start, text.length());
    if (!mark.lookingAt()) {
      return variable(start, FILTERED_NAME);
    }
    add(values.named(BuildValues.variable(mark.group(1))));
    return mark.end();
  }

  private int variable(int start, Pattern pattern) {
    Matcher matcher = pattern.matcher(text).useTransparentBounds(true).region(start, text.length());
    if (!matcher.lookingAt()) {
      return start;
    }
    add(values.reference(matcher.group(1), Optional.empty()));
    return matcher.end();
  }

  private int closingBrace(int from) {
    int open = 1;
    for (int index = from; index < text.length(); index++) {
      char character = text.charAt(index);
      open += character == '{' ? 1 : character == '}' ? -1 : 0;
      if (open == 0) {
        return index;
      }
    }
    return -1;
  }

  private static int topLevelColon(String inner) {
    int open = 0;
    for (int index = 0; index < inner.length(); index++) {
      char character = inner.charAt(index);
      open += character == '{' ? 1 : character == '}' ? -1 : 0;
      boolean escaped = index > 0 && inner.charAt(index - 1) == '\\';
      if (character == ':' && open == 0 && !escaped) {
        return index;
      }
    }
    return -1;
  }

  private void add(Value part) {
    flushLiteral();
    parts.add(part);
  }

  private void flushLiteral() {
    if (literal.length() > 0) {
      parts.add(values.literal(literal.toString()));
      literal.setLength(0);
    }
  }
}
