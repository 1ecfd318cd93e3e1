package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.dispatch.ObjectClasses;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Notes on a value how a lookup or a test has selected it. See {@link Selection}. */
final class Selections {

  private static final Set<String> LOOKUPS =
      Set.of("get", "getOrDefault", "getIfPresent", "computeIfAbsent", "getBean");

  private Selections() {}

  /**
   * Returns the result of a call with its selection. That of a lookup depends on the key, and a
   * part of a selected object, such as the value of an entry, is selected as that object is.
   */
  static AbstractValue ofResult(
      AbstractValue result, AbstractValue receiver, EvaluatedCall call, State state) {
    if (call.arguments().isEmpty()) {
      return result.selection().equals(Selection.UNSEEN)
              && receiver.selection().beanName().isEmpty()
          ? result.selected(receiver.selection())
          : result;
    } else if (!LOOKUPS.contains(call.name())
        || result.selection().beanName().isPresent()
        || ObjectClasses.of(result, state).isPresent()
        || state.projectTypeOf(receiver).isPresent()) {
      return result;
    }
    AbstractValue key = call.arguments().get(0);
    // An index that no call has returned is that of a loop or a chain.
    return isList(receiver, state) && key.lostAt().isEmpty()
        ? result.selected(receiver.selection().ofElement())
        : result.selected(byKey(key, state));
  }

  private static boolean isList(AbstractValue value, State state) {
    return state.object(value, Sequence.class).isPresent()
        || value.typeIfOpaque().filter(Sequences::isCollection).isPresent();
  }

  /** A key hands its own selection on, as each name in a list selects a handler in turn. */
  private static Selection byKey(AbstractValue key, State state) {
    if (!Sources.of(key, state).isEmpty()) {
      return Selection.BY_RECORD;
    } else if (!key.selection().equals(Selection.UNSEEN)) {
      return key.selection();
    }
    return key instanceof AbstractValue.Choice || key.asValue().hasPart(Value.OneOf.class)
        ? Selection.BY_BRANCH
        : Selection.BY_UNKNOWN_KEY;
  }

  /**
   * Notes on a local variable the outcome of a condition that could not be computed.
   *
   * @param condition its parts, beginning with the whole
   * @param value what it evaluates to
   */
  static void noteTest(
      String name, List<Expression> condition, AbstractValue value, boolean outcome, State state) {
    Optional<AbstractValue> held =
        state.variable(name).filter(it -> Sequences.isStrategy(it, state));
    if (held.isEmpty()) {
      return;
    }
    boolean byRecord =
        !value.sources().isEmpty()
            || condition.stream()
                .flatMap(part -> part.simpleName().flatMap(state::variable).stream())
                .anyMatch(operand -> !operand.sources().isEmpty());
    // A comparison selects the element that is equal.
    boolean unequal =
        condition.get(0) instanceof Expression.Binary test && test.operator().equals("!=");
    Selection tested = held.get().selection().tested(outcome != unequal, byRecord);
    if (!tested.equals(held.get().selection())) {
      state.assign(name, held.get().selected(tested));
    }
  }
}
