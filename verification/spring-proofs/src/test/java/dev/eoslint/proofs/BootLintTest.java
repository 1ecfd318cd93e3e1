package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What eoslint says of the applications that the proofs run on a broker. */
final class BootLintTest {

  @ParameterizedTest
  @EnumSource
  void theProgramGetsItsWarningsAndVerdict(BootProgram program, @TempDir Path folder)
      throws IOException {
    program.project().write(folder, "proof", "127.0.0.1:20000", "gateway=http://127.0.0.1:20001/");

    LintResult result =
        Linting.lint(
            folder,
            LintSettings.defaults()
                .withGate(gate -> gate.withFailOnUnchecked(false))
                .withStrict(true));

    assertThat(warnings(result))
        .as("%s", program)
        .containsExactlyInAnyOrderElementsOf(program.warnings());
    program.verdict().ifPresent(verdict -> Linting.confirmVerdict(result, verdict));
  }

  private static List<String> warnings(LintResult result) {
    return result.unfolded().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .map(Finding::rule)
        .distinct()
        .toList();
  }
}
