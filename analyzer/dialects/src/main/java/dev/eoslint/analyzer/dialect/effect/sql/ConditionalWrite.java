package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An {@code UPDATE} with its condition, or the branch of an upsert or {@code MERGE} that is one.
 *
 * @param inserted the row that an upsert inserts if there is none, by its columns
 * @param alone whether the statement makes no other write
 */
record ConditionalWrite(
    String table,
    Assignments assignments,
    Tokens condition,
    Map<String, Tokens> inserted,
    ColumnTypes types,
    boolean alone) {

  ConditionalWrite besideOthers() {
    return new ConditionalWrite(table, assignments, condition, inserted, types, /* alone= */ false);
  }

  /**
   * Returns whether a retry matches the row again. The first run of an upsert may have inserted it.
   *
   * @param parameters gives the value of a placeholder, by its name or its position from 1
   */
  Rematch rematch(Function<String, Optional<Operand>> parameters) {
    return amongOthers(ofOwnRow(condition, parameters));
  }

  /** Returns whether a retry meets a condition under which one of its values changes again. */
  Rematch rematchInValues(Function<String, Optional<Operand>> parameters) {
    return amongOthers(
        Rematch.ofAny(assignments.rematchesOfValues(test -> ofOwnRow(test, parameters))));
  }

  private Rematch amongOthers(Rematch own) {
    // A condition on one write is none on the others.
    return alone || own.holds() ? own : Rematch.UNKNOWN;
  }

  private Rematch ofOwnRow(Tokens test, Function<String, Optional<Operand>> parameters) {
    if (test.isEmpty()) {
      return Rematch.AS_BEFORE;
    } else if (test.size() == 1 && test.isWord(0, "FALSE")) {
      return new Rematch(RowMatch.NO_LONGER, "false");
    }
    ChangedRow updated = updated(parameters);
    Rematch afterUpdate = updated.meets(test);
    if (inserted.isEmpty() || afterUpdate.holds()) {
      return afterUpdate;
    }
    Map<String, Change> row = new HashMap<>();
    for (String column : updated.changes().keySet()) {
      Tokens value = inserted.get(column);
      row.put(
          column,
          value == null
              ? Change.UNKNOWN
              : asStored(column, new Change(Change.Kind.SET, updated.operands().of(value))));
    }
    Rematch afterInsert =
        new ChangedRow(table, updated.owners(), row, updated.operands()).meets(test);
    return Rematch.ofAny(List.of(afterUpdate, afterInsert));
  }

  /** Returns the row that the update leaves. */
  ChangedRow updated(Function<String, Optional<Operand>> parameters) {
    SqlOperands operands = new SqlOperands(parameters, inserted);
    Map<String, Change> changes = assignments.changes(operands);
    changes.replaceAll(this::asStored);
    return new ChangedRow(table, assignments.owners(), changes, operands);
  }

  /** A rounded time may be earlier or later than the one that a retry compares it with. */
  private Change asStored(String column, Change change) {
    boolean given =
        change.value() instanceof Operand.Variable || change.value() instanceof Operand.Named;
    return given && types.of(table, column) == ColumnTypes.Content.ROUNDED_TIME
        ? new Change(
            change.kind(),
            new Operand.Computed(List.of(new Operand.Constant("rounded"), change.value())))
        : change;
  }
}
