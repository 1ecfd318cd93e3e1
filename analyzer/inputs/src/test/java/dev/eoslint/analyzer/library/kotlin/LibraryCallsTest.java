package dev.eoslint.analyzer.library.kotlin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class LibraryCallsTest {
  private static final LibraryCalls CALLS =
      new LibraryCalls(
          List.of("A.list = List.of($1...)", "A.last = $2.getLast()", "A.start = run($1())"));

  @Test
  void argumentsEndAtTheirOwnCommas() {
    assertThat(CALLS.expand("KotlinCall.row1(f(\"a,)\", ','), (Map<A, List<B>>)(x > y ? c : d));"))
        .isEqualTo("((Map<A, List<B>>)(x > y ? c : d)).getLast();");
  }

  @Test
  void innerCallsAreReplacedAndStringsAreNot() {
    assertThat(
            CALLS.expand(
                "KotlinCall.row0(new String[]{\"KotlinCall.row0(\", KotlinCall.row1(a, b)})"))
        .isEqualTo("List.of(\"KotlinCall.row0(\", b.getLast())");
  }

  @Test
  void aBlockLosesItsScopeAndItsContinuation() {
    assertThat(CALLS.expand("KotlinCall.row2((var1, var2) -> work(var1, var10))"))
        .isEqualTo("run(() -> work(null, var10))");
  }

  @Test
  void linesKeepTheirNumbersIfAnArgumentIsDropped() {
    assertThat(CALLS.expand("KotlinCall.row1(() -> {\n  a();\n}, b);\nc();").lines())
        .hasSize(4)
        .endsWith("c();");
  }

  /** An argument that stood twice would run twice, and one out of order would move its lines. */
  @Test
  void eachRowUsesItsArgumentsOnceAndInOrder() {
    assertThat(DataTable.lines(LibraryCalls.class, "library-calls.txt"))
        .isNotEmpty()
        .allSatisfy(row ->
            assertThat(
                    Pattern.compile("\\$\\d")
                        .matcher(row)
                        .results()
                        .map(MatchResult::group)
                        .toList())
                .as(row)
                .doesNotHaveDuplicates()
                .isSorted());
  }
}
