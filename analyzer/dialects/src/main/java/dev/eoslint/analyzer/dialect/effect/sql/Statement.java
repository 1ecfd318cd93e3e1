package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What is known of an SQL statement.
 *
 * @param operation what its text alone shows it to do; for a plain insert, that mostly depends on
 *     the schema
 * @param harm what a retry adds, without final period; empty if nothing shows that
 * @param table the table that it writes or, for queries, reads first
 * @param updates its updates of stored rows, with their conditions
 * @param insert what it inserts, when it is an insert without any provision for repetition
 * @param row the values of an insert
 */
public record Statement(
    WriteOperation operation,
    String harm,
    Optional<String> table,
    List<ConditionalWrite> updates,
    Optional<Insert> insert,
    InsertedRow row) {

  private Statement(
      WriteOperation operation,
      String harm,
      Optional<String> table,
      List<ConditionalWrite> updates,
      Optional<Insert> insert) {
    this(operation, harm, table, updates, insert, InsertedRow.UNKNOWN);
  }

  /**
   * An insert that a second execution may repeat.
   *
   * @param keyParameter the placeholder of the column that looks like the key: a position from 1 in
   *     digits, or a name
   * @param columns the columns that it lists, if any
   */
  public record Insert(Optional<String> keyParameter, List<String> columns) {}

  static Statement undecided(Optional<String> table) {
    return new Statement(WriteOperation.UNKNOWN, "", table, List.of(), Optional.empty());
  }

  static Statement reads(Optional<String> table) {
    return new Statement(WriteOperation.READ, "", table, List.of(), Optional.empty());
  }

  static Statement repeats(Optional<String> table) {
    return new Statement(WriteOperation.SET, "", table, List.of(), Optional.empty());
  }

  static Statement adds(String harm, Optional<String> table) {
    return new Statement(WriteOperation.ADD, harm, table, List.of(), Optional.empty());
  }

  static Statement plainInsert(Optional<String> newKey, Optional<String> table, Insert insert) {
    return new Statement(
        newKey.isPresent() ? WriteOperation.ADD : WriteOperation.UNKNOWN,
        newKey.map(key -> "a retry inserts a second row because " + key).orElse(""),
        table,
        List.of(),
        Optional.of(insert));
  }

  /** Describes it without its parameters and its schema. */
  public WriteDescription describe() {
    return WriteDescription.of(insert.isPresent() ? WriteOperation.INSERT : operation, harm);
  }

  /**
   * Returns whether a retry meets its condition again.
   *
   * @param parameters gives the value of a placeholder, by its name or its position from 1
   */
  public Rematch rematch(Function<String, Optional<Operand>> parameters) {
    return Rematch.ofAny(updates.stream().map(update -> update.rematch(parameters)).toList());
  }

  /** As {@link #rematch}, for the conditions in its values, which leave the row count alone. */
  public Rematch rematchInValues(Function<String, Optional<Operand>> parameters) {
    return Rematch.ofAny(
        updates.stream().map(update -> update.rematchInValues(parameters)).toList());
  }

  /** Returns what its updates do to each column. */
  public Map<String, Change> changes(Function<String, Optional<Operand>> parameters) {
    Map<String, Change> changes = new TreeMap<>();
    updates.forEach(update -> changes.putAll(update.updated(parameters).changes()));
    return changes;
  }

  /** Returns the names in the values of its updates that may be columns which they leave alone. */
  public List<String> copiedColumns() {
    return updates.stream()
        .flatMap(update -> update.assignments().copiedColumns().stream())
        .toList();
  }

  Statement under(List<ConditionalWrite> conditions) {
    return new Statement(operation, harm, table, conditions, insert, row);
  }

  Statement withRow(InsertedRow values) {
    return new Statement(operation, harm, table, updates, insert, values);
  }

  /** Returns what statements have in common of which one is executed. */
  static Statement common(List<Statement> alternatives) {
    Statement first = alternatives.get(0);
    boolean agree = alternatives.stream().allMatch(each -> each.operation == first.operation);
    return agree ? first : undecided(Optional.empty());
  }

  /** Returns whether a write changes a column that an earlier one has copied. */
  private static boolean overwritesCopy(List<Statement> parts) {
    Set<List<Object>> copied = new HashSet<>();
    for (Statement part : parts) {
      if (part.changes(unbound -> Optional.empty()).keySet().stream()
          .anyMatch(column -> copied.contains(List.of(part.table, column)))) {
        return true;
      }
      part.copiedColumns().forEach(column -> copied.add(List.of(part.table, column)));
    }
    return false;
  }

  /** Returns what several writes do. They do harm when one does. */
  static Statement together(List<Statement> parts, Optional<String> table) {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    List<Statement> unsafe =
        parts.stream()
            .filter(part ->
                part.operation == WriteOperation.ADD || part.operation == WriteOperation.UNKNOWN)
            .toList();
    if (unsafe.isEmpty()) {
      return overwritesCopy(parts) ? undecided(table) : repeats(table);
    }
    List<ConditionalWrite> updates =
        unsafe.stream()
            .flatMap(part -> part.updates.stream())
            .map(ConditionalWrite::besideOthers)
            .toList();
    return unsafe.stream()
        .filter(part -> part.operation == WriteOperation.ADD && part.insert.isEmpty())
        .findFirst()
        .map(part -> part.under(updates))
        .orElseGet(() -> undecided(table));
  }
}
