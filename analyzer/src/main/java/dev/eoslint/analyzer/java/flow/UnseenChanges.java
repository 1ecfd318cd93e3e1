package dev.eoslint.analyzer.java.flow;

import dev.eoslint.analyzer.java.reach.MethodSymbol;
import dev.eoslint.analyzer.java.tree.Variable;
import dev.eoslint.analyzer.java.value.AbstractValue;
import dev.eoslint.analyzer.java.value.ConfigMap;
import dev.eoslint.analyzer.java.value.HeapObject.Instance;
import dev.eoslint.analyzer.java.value.HeapObject.Sequence;
import dev.eoslint.analyzer.java.value.Sources;
import dev.eoslint.analyzer.java.value.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What a method of the project may have done that is not followed: anything, to what it gets. */
final class UnseenChanges {

  private final State state;
  private final Set<Integer> constructed;

  private UnseenChanges(State state, Set<Integer> constructed) {
    this.state = state;
    this.constructed = constructed;
  }

  /** Forgets what can change in {@code self}, the arguments and the static fields beside it. */
  static void assume(
      MethodSymbol method, AbstractValue self, List<AbstractValue> arguments, State state) {
    List<AbstractValue> given = new ArrayList<>(arguments);
    given.add(self);
    StaticFields.knownHolder(method.owner(), state)
        .map(AbstractValue.Reference::new)
        .ifPresent(given::add);
    Set<Integer> reached = new TreeSet<>();
    given.forEach(value -> reached.addAll(Sources.reachable(value, state)));
    boolean constructs = method.declaration().isConstructor();
    reached.forEach(
        new UnseenChanges(state, constructs ? Set.copyOf(self.references()) : Set.of())::forget);
  }

  private void forget(int id) {
    state.object(id, ConfigMap.class).ifPresent(map -> state.update(id, map.overwritten()));
    state
        .object(id, Sequence.class)
        .filter(sequence -> sequence.complete() && !sequence.fixed())
        .ifPresent(
            sequence ->
                state.update(id, new Sequence(sequence.elements(), false, sequence.elementType())));
    state.object(id, Instance.class).ifPresent(instance -> forgetFields(id, instance));
  }

  private void forgetFields(int id, Instance instance) {
    instance
        .fields()
        .forEach(
            (name, value) -> {
              boolean known =
                  value instanceof AbstractValue.Scalar || value instanceof AbstractValue.Null;
              if (known
                  && instance
                      .type()
                      .field(name)
                      .filter(field -> canChange(field.declaration(), id))
                      .isPresent()) {
                Fields.write(
                    new AbstractValue.Reference(id),
                    name,
                    AbstractValue.derivedFrom(value.sources()),
                    state);
              }
            });
  }

  private boolean canChange(Variable field, int id) {
    return !field.isFinal() || (constructed.contains(id) && field.initialiser().isEmpty());
  }
}
