package dev.eoslint.analyzer.checker.program;

import java.util.List;
import java.util.Optional;

/**
 * Which rows a query selects, as far as a write of the same record can change that.
 *
 * @param criteria the tests that each selected row passes
 * @param demandsRow whether the call throws if it finds no row
 */
public record Selection(List<Criterion> criteria, boolean demandsRow, Placeholders placeholders) {

  /** The selection of a lookup whose condition is not known. */
  public static final Selection UNKNOWN = new Selection(List.of(), false, Placeholders.NONE);

  /** How a criterion tests its column. */
  public enum Operator {
    IN,
    NOT_IN,
    NULL,
    NOT_NULL,
    OTHER
  }

  /**
   * A test of one column.
   *
   * @param column its name, which the constructor brings into the form of {@link
   *     WriteDetails#columnName}
   * @param constants the texts, booleans or enum constants that it is compared with; none unless
   *     all are known
   */
  public record Criterion(String column, Operator operator, List<String> constants) {
    public Criterion {
      column = WriteDetails.columnName(column);
    }

    /** Returns the test against these values, each of which is empty if it is no constant. */
    public static Criterion against(
        String column, Operator operator, List<Optional<String>> values) {
      return new Criterion(
          column,
          operator,
          values.contains(Optional.empty())
              ? List.of()
              : values.stream().flatMap(Optional::stream).toList());
    }

    /** Returns whether it only compares the column with a variable, as a lookup by key does. */
    public boolean isOfKey() {
      return operator == Operator.IN && constants.isEmpty();
    }
  }
}
