package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.names.FinderName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One of the rows that a record gets in a table, such as the debit and the credit of a transfer.
 * The search merges them into one {@link Durable.Row}, and tells them apart by their calls and
 * their constants.
 *
 * @param texts the columns that hold a constant text or an enum constant
 */
public record Insertion(Step call, Map<String, Val> texts) {
  static Insertion of(Step call, Map<String, Val> columns) {
    Map<String, Val> texts = new HashMap<>(columns);
    texts.values().removeIf(value -> !isText(value));
    return new Insertion(call, texts);
  }

  /**
   * A finder such as {@code existsByOrderAndType(id, REFUND)} does not find the row of type CHARGE.
   */
  boolean mayBeFoundBy(Step finder, List<List<Val>> operands) {
    List<Val> asked = operands.stream().flatMap(List::stream).filter(Insertion::isText).toList();

    return texts.values().containsAll(asked)
        || FinderName.criteriaOf(finder.name()).stream()
            .flatMap(criterion ->
                texts.entrySet().stream()
                    .filter(column -> column.getKey().equalsIgnoreCase(criterion)))
            .allMatch(column -> asked.contains(column.getValue()));
  }

  private static boolean isText(Val value) {
    return value instanceof Val.Literal literal && literal.value() instanceof String;
  }
}
