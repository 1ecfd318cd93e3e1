package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import java.util.List;
import java.util.Optional;

/**
 * What is known of an SQL statement.
 *
 * @param operation what its text alone shows it to do; for a plain insert, that mostly depends on
 *     the schema
 * @param harm what a retry adds, without final period; empty if nothing shows that
 * @param table the table that it writes or, for queries, reads first
 * @param guard the column that a second execution would fail the condition on
 * @param insert what it inserts, when it is an insert without any provision for repetition
 * @param row the values of an insert
 */
public record Statement(
    WriteOperation operation,
    String harm,
    Optional<String> table,
    Optional<String> guard,
    Optional<Insert> insert,
    InsertedRow row) {

  /** The guard of a statement whose condition is a subquery, and no column. */
  public static final String NOT_EXISTS = "NOT EXISTS";

  private Statement(
      WriteOperation operation,
      String harm,
      Optional<String> table,
      Optional<String> guard,
      Optional<Insert> insert) {
    this(operation, harm, table, guard, insert, InsertedRow.UNKNOWN);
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
    return new Statement(WriteOperation.UNKNOWN, "", table, Optional.empty(), Optional.empty());
  }

  static Statement reads(Optional<String> table) {
    return new Statement(WriteOperation.READ, "", table, Optional.empty(), Optional.empty());
  }

  static Statement repeats(Optional<String> table) {
    return new Statement(WriteOperation.SET, "", table, Optional.empty(), Optional.empty());
  }

  static Statement adds(String harm, Optional<String> table, Optional<String> guard) {
    return new Statement(WriteOperation.ADD, harm, table, guard, Optional.empty());
  }

  static Statement plainInsert(Optional<String> newKey, Optional<String> table, Insert insert) {
    return new Statement(
        newKey.isPresent() ? WriteOperation.ADD : WriteOperation.UNKNOWN,
        newKey.map(key -> "a retry inserts a second row because " + key).orElse(""),
        table,
        Optional.empty(),
        Optional.of(insert));
  }

  /** Describes it without its parameters and its schema. */
  public WriteDescription describe() {
    return WriteDescription.of(insert.isPresent() ? WriteOperation.INSERT : operation, harm);
  }

  Statement withRow(InsertedRow values) {
    return new Statement(operation, harm, table, guard, insert, values);
  }

  /** Returns what statements have in common of which one is executed; one may be guarded. */
  static Statement common(List<Statement> alternatives) {
    Statement first = alternatives.get(0);
    boolean agree = alternatives.stream().allMatch(each -> each.operation == first.operation);
    return agree
        ? alternatives.stream().filter(each -> each.guard.isPresent()).findFirst().orElse(first)
        : undecided(Optional.empty());
  }

  /**
   * Returns what several writes do. They do harm when one does; a condition on one of them is none
   * on the others.
   */
  static Statement together(List<Statement> parts, Optional<String> table) {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    List<Statement> unsafe =
        parts.stream()
            .filter(
                part ->
                    part.operation == WriteOperation.ADD
                        || part.operation == WriteOperation.UNKNOWN)
            .toList();
    if (unsafe.isEmpty()) {
      return repeats(table);
    }
    boolean guarded = parts.stream().anyMatch(part -> part.guard.isPresent());
    return unsafe.stream()
        .filter(part -> part.operation == WriteOperation.ADD && part.insert.isEmpty() && !guarded)
        .findFirst()
        .orElseGet(() -> undecided(table));
  }
}
