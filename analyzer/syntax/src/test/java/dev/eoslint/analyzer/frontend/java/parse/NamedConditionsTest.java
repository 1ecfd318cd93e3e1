package dev.eoslint.analyzer.frontend.java.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NamedConditionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "boolean done = a() && b(); if (!done) save();| if (!(a() && b())) save();",
        "boolean full = n > 9; boolean open = !full; if (open) save();| if (!(n > 9)) save();"
      })
  void aConditionInAVariableMovesIntoItsTest(String written, String simple) {
    assertThat(shapeOf(written)).isEqualTo(shapeOf(simple));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "boolean done = a(); if (done) save(); use(done);",
        "boolean done = a(); if (done) later(() -> use(done));",
        "boolean done = a(); if (done) save(); done = b();",
        "boolean done = a(); if (b() && done) save();",
        "boolean done = a(); b(); if (done) save();"
      })
  void anyOtherVariableStays(String written) {
    assertThat(parse(written).getFirst()).isInstanceOf(Statement.LocalVariables.class);
  }

  @Test
  void aTestHoldsTheConditionThatHasMovedIntoIt() {
    Statement.If test = (Statement.If) parse("boolean done = a();\nif (!done) save();").getFirst();

    assertThat(test.site().contains(test.condition().site())).isTrue();
  }

  private static List<Statement> parse(String statements) {
    String code = "class Sample {\nvoid sample() {\n%s\n}\n}".formatted(statements);
    return new JavaFileParser()
        .parse(new SourceText("Sample.java", code))
        .file()
        .types()
        .getFirst()
        .methods()
        .getFirst()
        .body()
        .orElseThrow()
        .statements();
  }

  /** Returns the statements without their places. */
  private static String shapeOf(String statements) {
    return parse(statements).toString().replaceAll("Sample\\.java:\\d+:\\d+", "");
  }
}
