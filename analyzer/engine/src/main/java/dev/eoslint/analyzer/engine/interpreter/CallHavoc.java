package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Over-approximates the side effects of a project method that is not interpreted, for example
 * because it was pruned. The mutable fields, maps and lists that are reachable from its receiver,
 * its arguments and the static fields of its class become unknown ("havoc").
 */
record CallHavoc(FieldChanges fieldChanges) {

  /** Forgets what can change in {@code self}, in the arguments and in static fields. */
  void assume(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      Site call,
      State state) {
    List<AbstractValue> given = new ArrayList<>(arguments);
    given.add(self);
    given.add(StaticFields.expose(method.owner(), state));
    for (int id : AbstractValue.referencesOf(arguments)) {
      state
          .object(id, Closure.class)
          .ifPresent(closure -> {
            given.addAll(closure.captured().values());
            given.add(closure.self());
          });
    }
    Set<Integer> reached = new TreeSet<>();
    given.forEach(value -> reached.addAll(Sources.reachable(value, state)));
    for (int id : reached) {
      forgetElements(id, call, state);
      forgetFields(
          id, method.declaration().isConstructor() && self.references().contains(id), state);
    }
  }

  private static void forgetElements(int id, Site call, State state) {
    state
        .object(id, ConfigMap.class)
        .ifPresent(map -> state.update(id, map.overwritten().lostAt(UnseenInput.at(call), map)));
    state
        .object(id, Sequence.class)
        .filter(sequence -> sequence.complete() && !sequence.isImmutable())
        .map(sequence -> new Sequence(sequence.elements(), false, sequence.elementType()))
        .ifPresent(open -> state.update(id, open));
  }

  private void forgetFields(int id, boolean constructed, State state) {
    AbstractValue object = new AbstractValue.Reference(id);
    for (Instance instance : state.objects(object, Instance.class)) {
      instance
          .fields()
          .forEach((name, value) -> {
            Optional<FieldSymbol> field = instance.type().field(name);
            if (field.isPresent() && canChange(field.get(), value, constructed, state)) {
              Fields.write(object, name, AbstractValue.derivedFrom(value.sources()), state);
            }
          });
    }
  }

  /** A client stays the one it is; what was done with it is a matter of its protocol state. */
  private boolean canChange(
      FieldSymbol field, AbstractValue value, boolean constructed, State state) {
    Variable declared = field.declaration();
    if (value instanceof AbstractValue.Opaque) {
      return false;
    } else if (declared.isFinal()) {
      return constructed && declared.initialiser().isEmpty();
    }
    List<Integer> objects = value.references();
    return objects.isEmpty()
        || (objects.stream().allMatch(id -> state.statuses(id).isEmpty())
            && (constructed || declared.isStatic() || fieldChanges.isAssignedLater(field)));
  }
}
