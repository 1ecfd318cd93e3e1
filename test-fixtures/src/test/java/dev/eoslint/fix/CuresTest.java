package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Following the advice of a finding that fails a build removes it, and only a real cure does. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class CuresTest {
  private static final Path CURES = Path.of("cures");

  static List<Cure> cures() throws IOException {
    Pattern selected = Pattern.compile(System.getProperty("fixtures", ""));
    List<Cure> cures = new ArrayList<>();
    for (Path file : Cure.filesIn(CURES)) {
      cures.addAll(Cure.readAll(CURES.resolve(file)));
    }
    cures.removeIf(cure -> !selected.matcher(cure.toString()).find());
    return cures;
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("cures")
  void onlyARealCureRemovesTheFinding(Cure cure, @TempDir Path folder)
      throws IOException, SettingsException {
    FixProject project = cure.copyFixtureInto(folder);
    List<Finding> before = failingIn(project);
    assertThat(before)
        .filteredOn(it -> it.rule().equals(cure.rule()))
        .extracting(Finding::fix)
        .as("the advice before the edit")
        .anyMatch(advice -> advice.contains(cure.advice()));
    Set<String> others =
        before.stream()
            .map(Finding::rule)
            .filter(rule -> !rule.equals(cure.rule()))
            .collect(Collectors.toSet());

    cure.applyTo(project);

    List<String> left =
        failingIn(project).stream()
            .filter(it -> !others.contains(it.rule()))
            .map(it -> it.rule() + ": " + it.message() + " " + it.fix())
            .toList();
    if (cure.stays()) {
      assertThat(left).as("findings after an edit that is no cure").isNotEmpty();
    } else {
      assertThat(left).as("findings that stay or are new").isEmpty();
    }
  }

  private static List<Finding> failingIn(FixProject project) throws SettingsException {
    LintResult result = project.result();
    assertThat(result.failures()).as("files that do not parse").isEmpty();
    return result.findings().stream().filter(it -> it.severity() != Severity.INFO).toList();
  }
}
