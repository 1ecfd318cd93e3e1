package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates a string with Spring expressions, such as <code>#{names.orders}-retry</code>. It knows
 * literals, beans, static members, properties, calls, indexes, inline lists and {@code +}.
 *
 * <p>Source: "Language Reference" of the Spring Expression Language.
 */
@TextParser
public final class BeanExpression {
  private static final Pattern START = Pattern.compile("#\\{");
  private static final Pattern STRING = Pattern.compile("\\s*+(?:'((?:[^']|'')*+)'|\"([^\"]*+)\")");
  private static final Pattern NUMBER = Pattern.compile("\\s*+(\\d{1,9}+)");
  private static final Pattern TYPE = Pattern.compile("\\s*+T\\(\\s*+([\\w.$]++)\\s*+\\)\\.");
  private static final Pattern NAME = Pattern.compile("\\s*+([\\w$]++)");
  private static final int DEEPEST = 20;

  private final String text;
  private final ExpressionScope scope;
  private final Function<String, Value> placeholders;
  private int position;
  private int depth;
  private boolean understood = true;

  private BeanExpression(String text, ExpressionScope scope, Function<String, Value> placeholders) {
    this.text = text;
    this.scope = scope;
    this.placeholders = placeholders;
  }

  /**
   * Returns the value of {@code text}, or nothing if it has no expression or other syntax.
   *
   * @param placeholders resolves the literal parts
   */
  public static Optional<AbstractValue> evaluate(
      String text, ExpressionScope scope, Function<String, Value> placeholders) {
    return new BeanExpression(text, scope, placeholders).template();
  }

  private Optional<AbstractValue> template() {
    List<AbstractValue> parts = new ArrayList<>();
    Matcher start = START.matcher(text);
    while (understood && start.find(position)) {
      literalUpTo(start.start()).ifPresent(parts::add);
      position = start.end();
      parts.add(sum());
      expect("}");
    }
    if (parts.isEmpty() || !understood) {
      return Optional.empty();
    }
    literalUpTo(text.length()).ifPresent(parts::add);
    return Optional.of(joined(parts));
  }

  private Optional<AbstractValue> literalUpTo(int end) {
    return Optional.of(text.substring(position, end))
        .filter(literal -> !literal.isEmpty())
        .map(literal -> AbstractValue.of(placeholders.apply(literal)));
  }

  private static AbstractValue joined(List<AbstractValue> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : AbstractValue.of(
            Value.concatenation(parts.stream().map(AbstractValue::asValue).toList()));
  }

  private AbstractValue sum() {
    List<AbstractValue> parts = new ArrayList<>();
    understood &= ++depth <= DEEPEST;
    do {
      parts.add(understood ? chain() : AbstractValue.opaque());
    } while (accept("+"));
    depth--;
    return joined(parts);
  }

  private AbstractValue chain() {
    AbstractValue value = primary();
    while (understood) {
      if (accept(".") || accept("?.")) {
        String member = name();
        value = accept("(") ? scope.call(value, member, list(")")) : scope.property(value, member);
      } else if (accept("[")) {
        // A bare word in brackets is the key of a map.
        AbstractValue key =
            take(NUMBER)
                .or(() -> take(NAME).filter(any -> understood &= text.startsWith("]", position)))
                .map(word -> AbstractValue.of(placeholders.apply(word)))
                .orElseGet(this::sum);
        expect("]");
        value = scope.element(value, key);
      } else {
        break;
      }
    }
    return value;
  }

  private AbstractValue primary() {
    if (accept("(")) {
      AbstractValue inner = sum();
      expect(")");
      return inner;
    } else if (accept("{")) {
      return scope.listOf(list("}"));
    } else if (accept("@")) {
      return scope.bean(take(STRING).orElseGet(this::name));
    }
    return take(STRING)
        .or(() -> take(NUMBER))
        .map(literal -> AbstractValue.of(placeholders.apply(literal.replace("''", "'"))))
        .or(() -> take(TYPE).map(this::staticMember))
        .orElseGet(() -> scope.bean(name()));
  }

  private AbstractValue staticMember(String type) {
    String member = name();
    return accept("(") ? scope.staticCall(type, member, list(")")) : scope.constant(type, member);
  }

  private List<AbstractValue> list(String end) {
    List<AbstractValue> items = new ArrayList<>();
    if (!accept(end)) {
      do {
        items.add(sum());
      } while (accept(","));
      expect(end);
    }
    return items;
  }

  private String name() {
    Optional<String> name = take(NAME);
    understood &= name.isPresent();
    return name.orElse("");
  }

  /** Moves past a token, if it comes next, and returns its content. */
  private Optional<String> take(Pattern token) {
    Matcher matcher = token.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    position = matcher.end();
    return Optional.of(matcher.group(matcher.start(1) < 0 ? 2 : 1));
  }

  private boolean accept(String symbol) {
    String rest = text.substring(position).stripLeading();
    boolean comes = understood && rest.startsWith(symbol);
    position = comes ? text.length() - rest.length() + symbol.length() : position;
    return comes;
  }

  private void expect(String symbol) {
    understood = accept(symbol);
  }
}
