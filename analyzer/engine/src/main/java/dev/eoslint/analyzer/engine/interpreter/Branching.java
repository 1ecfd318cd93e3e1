package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.ConditionInputs;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a condition and forks the abstract state into the states in which it is true and those
 * in which it is false. It follows the short-circuit logic of {@code !}, {@code &&} and {@code ||},
 * and records each outcome as a path condition.
 *
 * @param ofLoop whether the conditions are those of a loop, which records its tests in the
 *     witnesses (the paths kept for proofs) itself
 */
record Branching(Interpreter interpreter, boolean ofLoop) {

  /**
   * The states after a condition, by its outcome.
   *
   * @param whenTrue the states in which it holds
   * @param whenFalse the states in which it does not
   * @param value what flows into the condition
   */
  record Ways(List<State> whenTrue, List<State> whenFalse, AbstractValue value) {

    private static Ways nowhere() {
      return new Ways(List.of(), List.of(), AbstractValue.opaque());
    }

    /** Returns whether both outcomes are possible. */
    boolean isOpen() {
      return !whenTrue.isEmpty() && !whenFalse.isEmpty();
    }

    private Ways swapped() {
      return new Ways(whenFalse, whenTrue, value.saying(true));
    }
  }

  /** Evaluates {@code condition}; the state of {@code at} must not be used afterwards. */
  Ways split(Expression condition, ExecutionContext at) {
    Ways ways = waysOf(condition, at);
    interpreter
        .recorder()
        .condition(
            condition.site(), at.frame(), !ways.whenTrue().isEmpty(), !ways.whenFalse().isEmpty());
    return ways;
  }

  private Ways waysOf(Expression condition, ExecutionContext at) {
    if (condition instanceof Expression.Unary unary && unary.operator().equals("!")) {
      return split(unary.operand(), at).swapped();
    } else if (condition instanceof Expression.Binary binary && binary.operator().equals("&&")) {
      return both(binary, at);
    } else if (condition instanceof Expression.Binary binary && binary.operator().equals("||")) {
      return either(binary, at);
    }
    return simple(condition, at);
  }

  private Ways both(Expression.Binary binary, ExecutionContext at) {
    Ways left = split(binary.left(), at);
    Optional<State> holds = State.join(left.whenTrue());
    if (holds.isEmpty()) {
      return left;
    }
    Ways right = split(binary.right(), at.with(holds.get()));
    List<State> fails = new ArrayList<>(left.whenFalse());
    fails.addAll(right.whenFalse());
    return new Ways(right.whenTrue(), fails, together(left, right));
  }

  private Ways either(Expression.Binary binary, ExecutionContext at) {
    Ways left = split(binary.left(), at);
    Optional<State> fails = State.join(left.whenFalse());
    if (fails.isEmpty()) {
      return left;
    }
    Ways right = split(binary.right(), at.with(fails.get()));
    List<State> holds = new ArrayList<>(left.whenTrue());
    holds.addAll(right.whenTrue());
    return new Ways(holds, right.whenFalse(), together(left, right));
  }

  private static AbstractValue together(Ways left, Ways right) {
    return Operators.logical(left.value(), right.value());
  }

  private Ways simple(Expression condition, ExecutionContext at) {

    AbstractValue value = interpreter.evaluateSelector(condition, at);
    State state = at.state();
    if (!state.isReachable()) {
      return Ways.nowhere();
    }
    Optional<Boolean> outcome = outcome(condition, value, at);
    if (outcome.isPresent()) {
      return outcome.get()
          ? new Ways(List.of(state), List.of(), value)
          : new Ways(List.of(), List.of(state), value);
    }
    if (interpreter.exceptionTypes().isLookedAt(condition, at)) {
      state.changeAllStatuses(Typestate::whenPerhapsToldApart);
    }
    State otherwise = state.fork();
    new Strategies(interpreter).assume(condition, value, true, at);
    new Strategies(interpreter).assume(condition, value, false, at.with(otherwise));
    QueryDecisions.note(condition.site(), value, true, state);
    QueryDecisions.note(condition.site(), value, false, otherwise);
    Conditions.assume(condition, true, at);
    Conditions.assume(condition, false, at.with(otherwise));
    if (!ofLoop) {
      Witnesses.branch(ConditionInputs.of(condition, at.frame()), state, otherwise);
    }
    return new Ways(List.of(state), List.of(otherwise), value);
  }

  private static Optional<Boolean> outcome(
      Expression condition, AbstractValue value, ExecutionContext at) {
    if (value.isKnown(true) || value.isKnown(false)) {
      return Optional.of(value.isKnown(true));
    }
    return Conditions.known(condition, at);
  }
}
