package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the interpreter track an {@code AtomicBoolean} in path conditions like a plain boolean
 * variable. {@code flag.set(true)} counts as an assignment, and the result of {@code compareAndSet}
 * as a test of the old value. What is known is dropped where other code may set the flag.
 */
final class AtomicFlags {

  private static final Set<String> SETTERS =
      Set.of("set", "lazySet", "setPlain", "setRelease", "getAndSet", "compareAndSet");

  private static final String SWAPPED = "result of a swap";

  private AtomicFlags() {}

  /** {@code flag.set(true)} is an assignment. */
  static void noteSetter(Expression.Call call, List<AbstractValue> arguments, ExecutionContext at) {
    if (arguments.isEmpty()) {
      return;
    }
    setBy(call, at)
        .ifPresent(flag -> {
          AbstractValue value = arguments.get(arguments.size() - 1);

          at.state().forgetFlag(flag);
          // compareAndSet(true, true) leaves a false flag as it is.
          if ((value.isKnown(true) || value.isKnown(false))
              && (arguments.size() == 1 || arguments.get(0).isKnown(value.isKnown(false)))) {
            at.state().protocol().assume(flag, value.isKnown(true));
          }
        });
  }

  /**
   * Keeps what the flag is before {@code flag.compareAndSet(false, true)} or {@code
   * flag.getAndSet(true)} sets it, and returns the result of that call if this path says so.
   */
  static Optional<Boolean> beforeSwap(Expression.Call call, ExecutionContext at) {
    Optional<Boolean> old = trueIf(call);
    Optional<Flag> flag = old.flatMap(any -> setBy(call, at));
    if (old.isEmpty() || flag.isEmpty()) {
      return Optional.empty();
    }
    at.state().protocol().copyFlag(flag.get(), at.state().localFlag(SWAPPED), !old.get());
    return at.state().protocol().assumed(flag.get()).map(old.get()::equals);
  }

  /** Lets the result of a swap, which has just been made, tell what the flag was. */
  static void afterSwap(Expression.Call call, State state) {
    if (trueIf(call).isPresent()) {
      state.protocol().moveFlag(state.localFlag(SWAPPED), CallResults.last(state), false);
    }
  }

  /** What {@code code} sets when it runs is not known before. */
  static void forgetSet(Expression code, ExecutionContext at) {
    new TreeWalk(
            part -> {
              if (part instanceof Expression.Call call) {
                setBy(call, at).ifPresent(at.state()::forgetFlag);
              }
            })
        .visit(code);
  }

  /** A flag that is given to a call may be set there. */
  static void forgetGiven(List<Expression> arguments, ExecutionContext at) {
    for (Expression argument : arguments) {
      if (argument instanceof Expression.Name name
          && at.state().variable(name.identifier()).isPresent()) {
        held(name, at).ifPresent(at.state()::forgetFlag);
      }
    }
  }

  /** Returns the earlier value of the flag for which a swap returns {@code true}. */
  private static Optional<Boolean> trueIf(Expression.Call call) {
    return switch (call.name()) {
      case "getAndSet" -> Optional.of(true);
      case "compareAndSet" -> call.arguments().stream().findFirst().flatMap(AtomicFlags::literal);
      default -> Optional.empty();
    };
  }

  private static Optional<Boolean> literal(Expression expression) {
    return expression instanceof Expression.Literal literal
            && literal.kind() == Expression.LiteralKind.BOOLEAN
        ? Optional.of(Boolean.valueOf(literal.text()))
        : Optional.empty();
  }

  /** Returns the flag that {@code call} sets. */
  private static Optional<Flag> setBy(Expression.Call call, ExecutionContext at) {
    return SETTERS.contains(call.name())
        ? call.scope().flatMap(object -> held(object, at))
        : Optional.empty();
  }

  /** Returns the flag that {@code object} holds: what its getter returns. */
  private static Optional<Flag> held(Expression object, ExecutionContext at) {
    return TestedFlags.property(
        new Expression.Call(object.site(), Optional.of(object), "get", List.of()), at);
  }
}
