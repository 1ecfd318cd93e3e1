package dev.eoslint.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The repaired samples pass the strictest gate for the main checks. */
final class RepairedSamplesTest {
  private static final LintSettings GATE =
      LintSettings.defaults()
          .withGate(gate -> gate.withFailOnUnchecked(true))
          .withMinimumSeverity(Severity.WARNING);

  static List<Path> samples() throws IOException {
    try (Stream<Path> all = Files.list(Repository.applications())) {
      return all.filter(folder -> folder.toString().endsWith("-repaired")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void passes(Path sample) {
    assertThat(
            ShippedLinter.INSTANCE.lint(new LintRequest(sample, List.of(sample), GATE)).findings())
        .isEmpty();
  }
}
