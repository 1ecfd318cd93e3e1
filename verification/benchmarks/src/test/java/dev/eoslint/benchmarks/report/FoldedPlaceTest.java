package dev.eoslint.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class FoldedPlaceTest {
  /** With other words, a comparison would no longer see that a folded place is lost. */
  @Test
  void knowsTheWordsOfTheAnalyzer() throws IOException {
    Path lint = Path.of("../../analyzer/src/main/java/dev/eoslint/analyzer/lint");

    assertThat(Files.readString(lint.resolve("FindingMaker.java")))
        .contains('"' + FoldedPlace.SAME_RULE + '"');
    assertThat(Files.readString(lint.resolve("Repetitions.java")))
        .contains('"' + FoldedPlace.OTHER_RULE + '"', FoldedPlace.NAMES_RULES + "%s.");
  }
}
