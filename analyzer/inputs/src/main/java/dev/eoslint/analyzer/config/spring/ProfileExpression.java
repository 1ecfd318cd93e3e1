package dev.eoslint.analyzer.config.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A condition on the active profiles: names joined by {@code !}, {@code &}, {@code |} and
 * parentheses, as in Spring's {@code Profiles.of}.
 *
 * <p>A text that is no such expression holds in no view.
 *
 * @param positiveNames the names that stand without negation, in order
 */
record ProfileExpression(Predicate<Set<String>> test, List<String> positiveNames) {
  private static final ProfileExpression NEVER = new ProfileExpression(active -> false, List.of());

  boolean holds(Set<String> active) {
    return test.test(active);
  }

  /** Returns the expression that a text means. */
  static ProfileExpression parse(String text) {
    Parser parser = new Parser(text);
    ProfileExpression expression = parser.expression();
    return parser.malformed || !parser.tokens.isEmpty() ? NEVER : expression;
  }

  private ProfileExpression joined(
      ProfileExpression other, BinaryOperator<Predicate<Set<String>>> operator) {
    return new ProfileExpression(
        operator.apply(test, other.test),
        Stream.concat(positiveNames.stream(), other.positiveNames.stream()).distinct().toList());
  }

  /** Reads an expression from left to right. */
  private static final class Parser {
    private static final Pattern TOKEN = Pattern.compile("[!&|()]|[^\\s!&|()]+");
    private static final int MAXIMUM_OPERANDS = 50;

    private final Deque<String> tokens = new ArrayDeque<>();
    private int operands;
    private boolean malformed;

    Parser(String text) {
      TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
    }

    ProfileExpression expression() {
      ProfileExpression any = conjunction();
      while (takes("|")) {
        any = any.joined(conjunction(), Predicate::or);
      }
      return any;
    }

    private ProfileExpression conjunction() {
      ProfileExpression all = operand();
      while (takes("&")) {
        all = all.joined(operand(), Predicate::and);
      }
      return all;
    }

    private ProfileExpression operand() {
      malformed |=
          ++operands > MAXIMUM_OPERANDS || tokens.isEmpty() || "&|)".contains(tokens.element());
      if (malformed) {
        return NEVER;
      } else if (takes("!")) {
        // A negated name needs no profile to be active.
        return new ProfileExpression(operand().test.negate(), List.of());
      } else if (takes("(")) {
        ProfileExpression inner = expression();
        malformed |= !takes(")");
        return inner;
      }
      String name = tokens.remove();
      return new ProfileExpression(active -> active.contains(name), List.of(name));
    }

    private boolean takes(String symbol) {
      return !malformed && symbol.equals(tokens.peek()) && tokens.remove(symbol);
    }
  }
}
