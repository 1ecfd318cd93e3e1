package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.state.ProtocolStates;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * Carries path conditions through return values, so that {@code if (!tryCommit()) abort();} is
 * understood. It keeps the result of the last call, of a {@code return}, or of a {@code ?:} or
 * {@code switch} expression in a synthetic {@link Flag}, until code tests, stores or drops it.
 */
final class CallResults {

  private static final String LAST = "last result";
  private static final String RETURNED = "returned value";
  private static final String CHOSEN = "chosen value";

  private CallResults() {}

  /** Returns the flag that stands for what the last call returned. */
  static Flag last(State state) {
    return state.localFlag(LAST);
  }

  /** Notes that {@code target} now holds the flag or the result of the call in {@code value}. */
  static void bind(Expression value, Expression target, ExecutionContext at) {
    Optional<Flag> held = TestedFlags.flag(target, at);
    if (held.isEmpty()) {
      return;
    }
    ProtocolStates protocol = at.state().protocol();
    List<TestedFlags.Test> tests = TestedFlags.tests(value, at);
    tests.stream()
        .filter(test -> isLast(test.flag(), at.state()))
        .forEach(test -> protocol.moveFlag(test.flag(), held.get(), test.negated()));
    tests.stream()
        .filter(test -> !isLast(test.flag(), at.state()))
        .forEach(test -> protocol.copyFlag(test.flag(), held.get(), test.negated()));
  }

  /**
   * Notes what a new variable holds. After {@code boolean idle = !open}, a test of it tells both.
   */
  static void bindDeclared(Variable variable, Expression value, ExecutionContext at) {
    bind(value, new Expression.Name(variable.site(), variable.name()), at);
    boolean isBoolean = variable.type().simpleName().equalsIgnoreCase("boolean");
    Flag held = at.state().localFlag(variable.name());
    TestedFlags.tests(value, at).stream()
        .filter(test -> isBoolean || test.negated() || test.isComparison())
        .filter(test -> !isLast(test.flag(), at.state()) && !test.flag().isAbout(held))
        .reduce((variableOfTest, origin) -> origin)
        .ifPresent(test ->
            at.state().protocol().noteCopy(held, new Flag.Copy(test.flag(), test.negated())));
  }

  /** Notes that the current call returns {@code result}, to which {@code value} evaluates. */
  static void bindReturned(Optional<Expression> value, AbstractValue result, ExecutionContext at) {
    at.state().assign(RETURNED, result);
    value.ifPresent(expression -> copy(expression, RETURNED, at));
  }

  /**
   * Returns the result of a call whose return paths were joined into {@code state}. The join may
   * have given a returned object another id.
   */
  static AbstractValue joined(List<AbstractValue> results, State state) {
    AbstractValue result = AbstractValue.join(results);
    return result.references().isEmpty() ? result : state.variable(RETURNED).orElse(result);
  }

  private static void copy(Expression value, String variable, ExecutionContext at) {
    Flag flag = at.state().localFlag(variable);
    TestedFlags.tests(value, at)
        .forEach(test -> at.state().protocol().copyFlag(test.flag(), flag, test.negated()));
  }

  /** Forgets the failures that are not correlated with the result of the current call. */
  static void forgetFailuresNotTold(State state) {
    state
        .protocol()
        .changeNotToldApartBy(List.of(state.localFlag(RETURNED)), Typestate::whenPerhapsToldApart);
  }

  /** Forgets the failures that the result of the current call distinguishes from success. */
  static void forgetFailuresTold(State state) {
    state.protocol().changeToldApartBy(state.localFlag(RETURNED), Typestate::whenPerhapsToldApart);
  }

  /** Notes what {@code flag} is. What a call returned says nothing of what the next one returns. */
  static void note(Flag flag, boolean value, State state) {
    if (isLast(flag, state)) {
      state.protocol().exclude(flag, !value);
    } else {
      state.protocol().assume(flag, value);
    }
  }

  /**
   * Notes that one branch of a {@code ?:} or {@code switch} expression yields {@code chosen}, which
   * evaluates to {@code value}.
   */
  static void bindChosen(Expression chosen, AbstractValue value, ExecutionContext at) {
    at.state().assign(CHOSEN, value);
    copy(chosen, CHOSEN, at);
  }

  /** Notes that {@code &&} or {@code ||} short-circuits to {@code value} on this path. */
  static void chooseConstant(boolean value, Site site, State state) {
    state.assign(CHOSEN, AbstractValue.known(Boolean.toString(value), site));
  }

  /** Says that nothing takes what was chosen. */
  static void dropChosen(State state) {
    state.remove(CHOSEN);
  }

  /** Lets what an expression chose take the place of what the last call returned. */
  static void handOverChosen(State state) {
    state.protocol().moveFlag(state.localFlag(CHOSEN), last(state), false);
    dropChosen(state);
  }

  private static boolean isLast(Flag flag, State state) {
    return flag.isAbout(last(state));
  }

  /** Goes back to the caller, for which what the current call returned is the last result. */
  static void handOver(State state, Locals caller) {
    state.restore(caller, RETURNED, LAST);
  }

  /** Goes back to the caller, for which the last result is that of the current call. */
  static void passOn(State state, Locals caller) {
    state.restore(caller, LAST, LAST);
  }

  /** Says that what the last call returned tells nothing, as after a call that is not followed. */
  static void forget(State state) {
    state.forgetFlag(last(state));
  }
}
