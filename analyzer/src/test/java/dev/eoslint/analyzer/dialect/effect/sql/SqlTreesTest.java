package dev.eoslint.analyzer.dialect.effect.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlTreesTest {

  @ParameterizedTest
  @CsvSource({
    "(, )",
    "coalesce(, )",
    "(select, )",
    "array[, ]",
    "case when a = 1 then, end",
    "case, when 1 then 1 end"
  })
  void parsesOrdinaryNestingAndRefusesDeepNesting(String opening, String closing) {
    assertThat(SqlTrees.parse(update(opening, "a", closing, 3))).isPresent();
    assertThat(SqlTrees.parse(update(opening, "a", closing, 13))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"(, ), 12", "a[, ], 6", "case, when 1 then 1 end, 6", "interval, '', 12"})
  void stopsBacktrackingOnAnErrorAtTheDeepestLevel(String opening, String closing, int depth) {
    assertThat(SqlTrees.parse(update(opening, "a ,,", closing, depth))).isEmpty();
  }

  private static String update(String opening, String inner, String closing, int depth) {
    return "update t set a = "
        + (opening + " ").repeat(depth)
        + inner
        + (" " + closing).repeat(depth);
  }
}
