package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.fixtures.FixtureResult;
import dev.eoslint.fixtures.Sample;
import dev.eoslint.fixtures.UnchangedFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Following the advice of a finding that fails a build removes it, and only a real cure does. */
@Tag("sweep")
@Execution(ExecutionMode.CONCURRENT)
final class CuresTest {
  private static final Path CURES = Path.of("cures");

  static List<Cure> cures() throws IOException {
    List<Cure> cures = new ArrayList<>();
    for (Path file : Cure.filesIn(CURES)) {
      cures.addAll(Cure.readAll(CURES.resolve(file)));
    }
    cures.removeIf(cure -> !Sample.CURRENT.takesOneIn(4, cure.toString()));
    return cures;
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("cures")
  void onlyARealCureRemovesTheFinding(Cure cure, @TempDir Path folder)
      throws IOException, SettingsException {
    FixProject project = cure.copyFixtureInto(folder);
    List<Finding> before =
        failingIn(new UnchangedFixture(cure.original(), project.settings()).result());
    assertThat(before)
        .filteredOn(it -> it.rule().equals(cure.rule()))
        .extracting(it ->
            cure.onPage()
                ? pageOf(it.rule())
                : it.fix() + " " + it.fixDetails().snippet().map(code -> code.text()).orElse(""))
        .as("the advice before the edit")
        .anyMatch(advice ->
            advice.contains(cure.advice()) || advice.contains(Words.decapitalized(cure.advice())));
    Set<String> others =
        before.stream()
            .map(Finding::rule)
            .filter(rule -> !rule.equals(cure.rule()))
            .collect(Collectors.toSet());

    boolean failedByDefault =
        before.stream().anyMatch(it -> it.rule().equals(cure.rule()) && !it.lowered());

    cure.applyTo(project);

    List<String> left =
        failingIn(FixtureResult.of(project.result())).stream()
            .filter(it -> !others.contains(it.rule()))
            // Half a cure must not turn a default build green.
            .filter(it -> !(cure.stays() && failedByDefault && it.lowered()))
            .map(it -> it.rule() + ": " + it.message() + " " + it.fix())
            .toList();
    if (cure.stays()) {
      assertThat(left).as("findings after an edit that is no cure").isNotEmpty();
    } else {
      assertThat(left).as("findings that stay or are new").isEmpty();
    }
  }

  private static String pageOf(String rule) throws IOException {
    return Files.readString(Path.of("../rules/src/main/resources/dev/eoslint/rules", rule + ".md"));
  }

  /** Returns the findings that fail a default build, and those of the class "risk". */
  private static List<Finding> failingIn(FixtureResult result) {
    assertThat(result.failures()).as("files that do not parse").isEmpty();
    return result.findings().stream()
        .filter(it -> it.severity() != Severity.INFO || isRisk(it))
        .filter(it -> !it.rule().equals("not-checked"))
        .toList();
  }

  private static boolean isRisk(Finding finding) {
    return finding.lowered() && finding.evidence().equals(Optional.of(EvidenceClass.RISK));
  }
}
