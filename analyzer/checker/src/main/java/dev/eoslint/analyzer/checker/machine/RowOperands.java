package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Extracts the values that a simulated call gives to a database or another store, row by row: its
 * arguments, the parameters of its statement, or each entry of a JDBC batch. They tell which
 * records the call is for.
 */
final class RowOperands {
  private RowOperands() {}

  /** Returns the operands of each row that the call is for. */
  static List<List<Val>> of(Optional<Jdbc.Statement> statement, LibraryCall call) {
    if (statement.isPresent() && call.method().endsWith("Batch")) {
      List<List<Val>> batch = List.copyOf(statement.get().batch);
      statement.get().batch.clear();
      return batch;
    }
    List<Val> operands = new ArrayList<>();
    for (Val argument : call.arguments()) {
      if (argument instanceof Closure setter) {
        // A function that fills a statement shows the data of the call only by what it captures.
        setter.variables().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .forEach(operands::add);
      } else {
        operands.add(argument);
      }
    }
    if (statement.isPresent()) {
      operands.addAll(statement.get().parameters.values());
    } else if (call.receiver() != null) {
      operands.add(call.receiver());
    }
    return List.of(operands);
  }

  /** Returns the first operand of a form, which may be an element of an array. */
  static <T> Optional<T> among(List<Val> operands, Class<T> form) {
    for (Val operand : operands) {
      for (Val each : operand instanceof Aggregate array ? array.elements() : List.of(operand)) {
        if (form.isInstance(each)) {
          return Optional.of(form.cast(each));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the records of a call, and once more those that its batch holds twice. */
  static List<Integer> rounds(Data operands, List<List<Val>> rows) {
    int seen = 0;
    int again = 0;
    for (List<Val> row : rows) {
      int records = Data.of("", row).records();
      again |= seen & records;
      seen |= records;
    }
    return again == 0 ? List.of(operands.records()) : List.of(operands.records(), again);
  }
}
