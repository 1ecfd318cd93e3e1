package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Value;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says that a run has tested a random number, so that a retry may take other branches from there
 * on.
 */
public record Chance() implements PathFact {
  private static final Set<String> COMPARISONS = Set.of("<", "<=", ">", ">=", "==", "!=");

  /** Marks the path if a call draws a random number that the calling method compares. */
  public static void observe(Invocation call) {
    if (draws(call) && (call.method().equals("nextBoolean") || isCompared(call))) {
      call.state().addFact(new Chance());
    }
  }

  /** Returns whether this path has tested such a number. */
  public static boolean isOn(State state) {
    return !state.allStatuses(Chance.class).isEmpty();
  }

  /** Returns whether a value has a random part. A newer timestamp is taken to do no harm. */
  public static boolean isIn(AbstractValue value, State state) {
    return ValueOrigins.of(value, state)
        .generator()
        .filter(name -> name.toLowerCase(Locale.ROOT).contains("random"))
        .isPresent();
  }

  /** Returns whether an object has a field with a random part. */
  public static boolean isInFieldOf(AbstractValue object, State state) {
    return state.objects(object, Instance.class).stream()
        .flatMap(instance -> instance.fields().values().stream())
        .anyMatch(field -> isIn(field, state));
  }

  /** Returns whether a call draws a random number. */
  public static boolean draws(Invocation call) {
    return call.calls("java.lang.Math", "random")
        || (call.method().startsWith("next")
            && (call.typeName().endsWith("Random")
                || call.receiver().filter(it -> it.asValue() instanceof Value.Random).isPresent()));
  }

  /**
   * Returns whether the result, or a variable that it initializes, is an operand of a comparison.
   */
  private static boolean isCompared(Invocation call) {
    return Syntax.methodAround(call.site(), call.frame()).stream()
        .flatMap(method -> method.find(Expression.Binary.class))
        .filter(test -> COMPARISONS.contains(test.operator()))
        .flatMap(test -> Stream.of(test.left(), test.right()))
        .map(operand -> Syntax.initialiserOf(operand, call.frame()).orElse(operand))
        .anyMatch(operand -> operand.site().contains(call.site()));
  }
}
