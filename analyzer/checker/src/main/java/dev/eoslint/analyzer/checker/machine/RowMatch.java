package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.machine.StoredColumns.Cell;
import dev.eoslint.analyzer.checker.program.Selection;
import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the row of a record meets the criteria of a query after the writes for that record. */
enum RowMatch {
  NO_LONGER,
  UNKNOWN,
  MATCHES,
  /** No write has changed a column that the query tests. */
  AS_BEFORE;

  /** Returns the first of these constants that applies to some criterion. */
  static RowMatch of(Selection query, Map<String, Cell> columns) {
    return query.criteria().stream()
        .flatMap(
            criterion ->
                Stream.ofNullable(columns.get(criterion.column())).map(cell -> of(criterion, cell)))
        .min(Comparator.naturalOrder())
        .orElse(AS_BEFORE);
  }

  /**
   * Judges one criterion. A new row that fails it changes no answer, since the query may find
   * others.
   */
  private static RowMatch of(Criterion criterion, Cell cell) {
    Optional<Boolean> passes = passes(criterion, cell);
    if (passes.orElse(false)) {
      return MATCHES;
    } else if (!cell.overwrites() || (criterion.isOfKey() && cell.constant().isEmpty())) {
      return AS_BEFORE;
    }
    return passes.isPresent() ? NO_LONGER : UNKNOWN;
  }

  private static Optional<Boolean> passes(Criterion criterion, Cell cell) {
    boolean isNull = cell.constant().equals(Optional.of(Val.NULL));
    return switch (criterion.operator()) {
      case NULL, NOT_NULL ->
          Optional.of(isNull == (criterion.operator() == Operator.NULL))
              .filter(any -> cell.constant().isPresent() || cell.filled());
      case IN, NOT_IN ->
          cell.constant()
              .filter(any -> !criterion.constants().isEmpty())
              .map(
                  value ->
                      criterion.constants().stream()
                              .map(StoredColumns::literal)
                              .anyMatch(value::equals)
                          == (criterion.operator() == Operator.IN));
      case OTHER -> Optional.empty();
    };
  }
}
