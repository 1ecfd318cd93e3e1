package dev.eoslint.analyzer.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GateTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "ERROR, ERROR, true",
    "ERROR, WARNING, false",
    "WARNING, ERROR, true",
    "WARNING, WARNING, true",
    "WARNING, INFO, false",
    "INFO, INFO, true",
    "NEVER, ERROR, false",
  })
  void findingFailsFromItsLevelOn(FailingLevel level, Severity severity, boolean fails) {
    LintResult result =
        new SampleProject(folder)
            .with("Relay.java", "class Relay { int firstProblem; }\n")
            .lint(LintSettings.defaults().withRule("first-rule", RuleSetting.of(severity)));

    assertThat(Gate.DEFAULT.withFailOn(level).verdictOn(result))
        .isEqualTo(fails ? Gate.Verdict.FINDINGS : Gate.Verdict.PASSED);
  }

  @ParameterizedTest
  @CsvSource({
    "WARNING, , INCOMPLETE",
    "NEVER, , INCOMPLETE",
    "NEVER, true, INCOMPLETE",
    "INFO, false, PASSED"
  })
  void unreadFileFailsUnlessTheUserSaysOtherwise(
      FailingLevel level, Boolean option, Gate.Verdict verdict) {
    Notice unread = new Notice(Notice.Level.INCOMPLETE, Site.startOf("A.java"), "It is cut off.");
    Gate gate = Gate.DEFAULT.withFailOn(level);

    assertThat(
            (option == null ? gate : gate.withFailOnIncomplete(option))
                .verdictOn(clean().withNotices(List.of(unread))))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "WARNING, , 2 3",
    "ERROR, , 2",
    "NEVER, , ''",
    "NEVER, true, 2 3 4 5 6",
    "INFO, false, ''"
  })
  void entryFailsByDefaultOnlyIfItsFixedMistakeWould(
      FailingLevel level, Boolean option, String lines) {
    KnownFindings known =
        new KnownFindings(
            List.of(),
            List.of(),
            List.of(entry(2), entry(3), entry(4), entry(5)),
            List.of(entry(6)),
            Map.of(entry(2), Severity.ERROR, entry(3), Severity.WARNING, entry(4), Severity.INFO));
    Gate gate = Gate.DEFAULT.withFailOn(level);

    assertThat(
            (option == null ? gate : gate.withFailOnStaleBaseline(option))
                .failingEntries(known).stream()
                    .map(entry -> Integer.toString(entry.site().startLine()))
                    .collect(Collectors.joining(" ")))
        .isEqualTo(lines);
  }

  private LintResult clean() {
    return new SampleProject(folder)
        .with("Relay.java", "class Relay {}\n")
        .lint(LintSettings.defaults());
  }

  private static Notice entry(int line) {
    return new Notice(Notice.Level.NOTE, new Site("baseline", line, 1, line, 1), "It is stale.");
  }
}
