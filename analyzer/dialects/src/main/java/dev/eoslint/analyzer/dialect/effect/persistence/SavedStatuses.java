package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StateDoubts;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Operands;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/** Finds the constants that the save of an entity stores, of which any may be a status. */
record SavedStatuses(StateDoubts doubts) {
  /** An assignment to a loaded entity that a retry would use to set a status back. */
  private record SetBack(Store table, String reason) implements PathFact {}

  /**
   * Notes an assignment to a loaded entity, and returns whether a retry may set a status back with
   * it. Code that has looked at the field, or made another query, may skip it in a retry.
   */
  boolean setsBack(Check column, Invocation assignment) {
    State state = assignment.state();
    if (column.kind() != Check.Kind.LOOKUP || !column.condition().isEmpty()) {
      return false;
    }
    List<Check> reads = Checks.made(state);
    Operand value = new Operands(column.store(), state).of(assignment.argumentOrOpaque(0));
    Optional<String> reason =
        reads.contains(column)
            ? Optional.empty()
            : doubts.againstStatus(
                column.store(), column.column().orElseThrow(), value, assignment);
    reason.ifPresent(text -> state.addFact(new SetBack(column.store(), text)));
    return reason.isPresent() && reads.stream().allMatch(column::readsSameRowAs);
  }

  /** Doubts a save for the assignments before it, and for the fields of an object that is new. */
  void saved(AbstractValue entity, Store table, Invocation save) {
    State state = save.state();
    state.allStatuses(SetBack.class).stream()
        .filter(assignment -> assignment.table.is(table))
        .forEach(assignment -> doubts.add(assignment.reason, save));
    // A retry of a find-or-create saves the row that it has found.
    state
        .object(entity, Instance.class)
        .filter(Instance::isCreated)
        .ifPresent(created ->
            created.type().lineage().stream()
                .flatMap(TypeSymbol::declaredFields)
                .map(TypeSymbol.FieldSymbol::declaration)
                .filter(field -> !field.isStatic() && !field.isTransient())
                .forEach(field ->
                    doubts.ofStatus(
                        table,
                        field.name(),
                        new Operands(table, state).of(valueOf(field, created, save)),
                        save)));
  }

  private static AbstractValue valueOf(Variable field, Instance created, Invocation save) {
    return created
        .fields()
        .getOrDefault(
            field.name(),
            field.type().simpleName().equals("boolean")
                ? AbstractValue.known("false", save.site())
                : new AbstractValue.Null());
  }
}
