package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordPatternsTest {
  @TempDir private Path root;

  @Test
  void aTypeTestBindsTheComponents() {
    assertThat(seen("if (new Cell(\"a\") instanceof Cell(String text)) see(text);"))
        .containsExactly("a");
  }

  @Test
  void aComponentOfAnotherClassReachesALaterCase() {
    assertThat(
            seen(
                "switch (new Cell(1)) { case Cell(String text) -> {} default -> see(\"other\"); }"))
        .containsExactly("other");
  }

  private List<String> seen(String statement) {
    return ProbedCode.in(root)
        .with("package sample;\nrecord Cell(Object content) {}")
        .withMain(statement)
        .run()
        .values();
  }
}
