package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.machine.StoredColumns.Cell;
import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.checker.program.Selection;
import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates the criteria of a query on the row of a record, after the writes for that record. */
final class RowCriteria {

  private RowCriteria() {}

  /** Returns whether the row passes all criteria. */
  static RowMatch of(Selection query, Map<String, Cell> columns) {
    return query.criteria().stream()
        .flatMap(criterion ->
            Stream.ofNullable(columns.get(criterion.column())).map(cell -> of(criterion, cell)))
        .min(Comparator.naturalOrder())
        .orElse(RowMatch.AS_BEFORE);
  }

  /**
   * Judges one criterion. A new row that fails it changes no answer, since the query may find
   * others.
   */
  private static RowMatch of(Criterion criterion, Cell cell) {
    Optional<Boolean> passes = passes(criterion, cell);
    if (passes.orElse(false)) {
      return RowMatch.MATCHES;
    } else if (!cell.overwrites() || (criterion.isOfKey() && cell.constant().isEmpty())) {
      return RowMatch.AS_BEFORE;
    }
    return RowMatch.of(passes);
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
              .map(value ->
                  criterion.constants().stream().map(StoredColumns::literal).anyMatch(value::equals)
                      == (criterion.operator() == Operator.IN));
      case LESS, AT_MOST, GREATER, AT_LEAST, OTHER -> Optional.empty();
    };
  }
}
