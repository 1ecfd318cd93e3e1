package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.List;
import java.util.Map;

/**
 * Where the values of an insert come from.
 *
 * @param columns those that it lists
 * @param generators for a column, the SQL function that gives it a new value each time
 * @param placeholders for a column, its parameter: a position from 1 in digits, or a name
 * @param queried the columns whose value is a subquery
 * @param conflictTarget the columns after {@code ON CONFLICT}
 */
public record InsertedRow(
    List<String> columns,
    Map<String, String> generators,
    Map<String, String> placeholders,
    List<String> queried,
    List<String> conflictTarget) {
  static final InsertedRow UNKNOWN =
      new InsertedRow(List.of(), Map.of(), Map.of(), List.of(), List.of());
}
