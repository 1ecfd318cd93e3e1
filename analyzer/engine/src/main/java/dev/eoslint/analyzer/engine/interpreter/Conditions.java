package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records the outcome of a condition as an assumption of the current path, and looks it up when the
 * same variable, field or getter is tested again. So two tests of {@code if (open)} take the same
 * branch, unless {@code open} changes between them.
 */
final class Conditions {

  private Conditions() {}

  /** Returns how {@code condition} comes out, if an assumption of this path says so. */
  static Optional<Boolean> known(Expression condition, ExecutionContext at) {
    return TestedFlags.tests(condition, at).stream()
        .flatMap(test -> known(test, at.state()).stream())
        .findFirst();
  }

  private static Optional<Boolean> known(TestedFlags.Test test, State state) {
    return selection(test, state)
        .map(selection -> selection.is(test.constant().orElseThrow().name()))
        .orElseGet(() -> state.protocol().assumed(test.flag()))
        .map(value -> value != test.negated());
  }

  /** Notes in the state that {@code condition} held or not. */
  static void assume(Expression condition, boolean holds, ExecutionContext at) {
    for (TestedFlags.Test test : TestedFlags.tests(condition, at)) {
      boolean value = holds != test.negated();
      if (value && test.flag().aspect() instanceof Flag.IsNull) {
        at.state().assumeAbsent(test.flag());
      }
      selection(test, at.state())
          .ifPresentOrElse(
              selection -> note(selection, test, value),
              () -> CallResults.note(test.flag(), value, at.state()));
    }
  }

  private static void note(EnumConstraint selection, TestedFlags.Test test, boolean value) {
    String constant = test.constant().orElseThrow().name();
    if (value) {
      selection.assumeOneOf(Set.of(constant));
    } else {
      selection.assumeIsNot(constant);
    }
  }

  private static Optional<EnumConstraint> selection(TestedFlags.Test test, State state) {
    return test.constant()
        .flatMap(constant -> EnumConstraint.of(List.of(test.flag()), constant.type(), state));
  }

  /**
   * Returns whether {@code condition} reads more than local variables, which only this code sets.
   */
  static boolean isSetElsewhere(Expression condition, ExecutionContext at) {
    return Syntax.partsOf(condition).stream()
        .anyMatch(part ->
            part instanceof Expression.Name name
                ? at.state().variable(name.identifier()).isEmpty()
                : part instanceof Expression.Select || part instanceof Expression.Call);
  }

  /**
   * Forgets the properties and the constants of fields that {@code condition} tests: a loop ends
   * when another thread sets them.
   */
  static void doubt(Expression condition, ExecutionContext at) {
    new TreeWalk(
            part -> {
              if (part instanceof Expression.Call call) {
                TestedFlags.property(call, at).ifPresent(at.state().protocol()::doubt);
              }
              TestedFlags.tests(part, at).stream()
                  .filter(test -> !test.flag().local())
                  .flatMap(test -> selection(test, at.state()).stream())
                  .forEach(EnumConstraint::doubt);
            })
        .visit(condition);
  }
}
