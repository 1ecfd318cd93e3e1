package dev.eoslint.analyzer.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups in a linter with other rules or defaults than the built-in ones. */
final class RuleGroupTest {

  private static final String ON = "pipeline-reads-uncommitted";
  private static final String OFF = "transactional-topic-read-uncommitted";

  @Test
  void selectingAGroupLeavesOffWhatIsOffByDefault() {
    RuleCatalogue catalogue = catalogue(ON, OFF);

    assertThat(selected(catalogue, "isolation-level")).containsExactly(ON);
    assertThat(selected(catalogue, "isolation-level," + OFF)).containsExactly(ON, OFF);
  }

  @Test
  void severityOfAGroupLeavesOffWhatIsOffByDefault(@TempDir Path root)
      throws IOException, SettingsException {
    Files.writeString(root.resolve(".eoslint.yml"), "rules: {isolation-level: error}");

    assertThat(SettingsFile.readIn(root, catalogue(ON, OFF)).rules())
        .containsOnlyKeys(ON)
        .containsEntry(ON, RuleSetting.of(Severity.ERROR));
  }

  @Test
  void customRuleHidesTheGroupOfItsName() {
    RuleCatalogue catalogue = catalogue(ON, "isolation-level");

    assertThat(selected(catalogue, "isolation-level")).containsExactly("isolation-level");
    assertThat(selected(catalogue, "main-checks")).containsExactly(ON);
  }

  private static List<String> selected(RuleCatalogue catalogue, String names) {
    LintSettings settings =
        new RuleSelection(List.of(names), List.of()).over(LintSettings.defaults(), catalogue);
    return catalogue.active(settings).stream().map(RuleDescription::name).toList();
  }

  private static RuleCatalogue catalogue(String... names) {
    return new RuleCatalogue(Stream.of(names).map(RuleGroupTest::rule).toList(), Set.of(ON));
  }

  private static RuleDescription rule(String name) {
    return TestResults.rule(
        name,
        name,
        "0.1.0",
        Severity.WARNING,
        Confidence.HIGH,
        "all",
        List.of(),
        TestResults.page(name));
  }
}
