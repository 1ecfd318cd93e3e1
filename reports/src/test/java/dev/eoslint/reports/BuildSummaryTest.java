package dev.eoslint.reports;

import static dev.eoslint.reports.ResultBuilder.finding;
import static dev.eoslint.reports.ResultBuilder.withSeverity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.TestResults;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildSummaryTest {

  private ResultBuilder result;

  @BeforeEach
  void startResult(@TempDir Path root) {
    result = new ResultBuilder(root);
  }

  @Test
  void advisesNothingIfNothingIsLeftOut() {
    assertThat(lines()).containsExactly("No findings.");

    result.finding(finding("a-rule", Site.startOf("A.java")));
    assertThat(lines()).containsExactly("1 warning.");
  }

  @Test
  void treeWithoutKafkaGetsOneLine() {
    result.summary(TestResults.summary(1, 0, 0, false));

    assertThat(lines()).containsExactly("Nothing here uses Kafka, so there was nothing to check.");
  }

  @Test
  void countsEachPlaceThatWasNotCheckedOnce() {
    LintResult passing =
        result
            .finding(withSeverity(finding("a-rule", Site.startOf("A.java")), Severity.INFO))
            .gap("B.kt")
            .notice(Notice.Level.INCOMPLETE, Site.startOf("B.kt"), "It is not compiled.")
            .notice(Notice.Level.INCOMPLETE, Site.startOf("C.java"), "It cannot be parsed.")
            .build()
            .withGate(gate -> gate.withFailOnIncomplete(false));

    assertThat(new BuildSummary(passing, Commands.GRADLE).lines())
        .containsExactly(
            "1 info. Not checked: 2 places. For details, run 'gradle eoslintCheck --show-infos'.");
  }

  @Test
  void saysThatStrictModeLooksForMoreIfSomeCodeWasNotSearched() {
    result.partial("a-rule");
    assertThat(lines())
        .containsExactly("No findings. With -Deoslint.strict, the run looks for more.");

    result.finding(info("A.java", /* lowered= */ true, List.of()));
    assertThat(lines())
        .singleElement()
        .asString()
        .endsWith(
            "With -Deoslint.strict, the run would fail on 1 more finding, and look for others.");
  }

  @Test
  void defaultsOfAllServicesShareOneLine() {
    for (String file : List.of("a/Arrivals.java", "b/Berths.java")) {
      result.finding(info(file, /* lowered= */ false, List.of(Circumstance.CONTAINER_DEFAULT)));
    }
    result.finding(info("c/Cranes.java", /* lowered= */ false, List.of()));

    assertThat(lines())
        .hasSize(2)
        .endsWith("Spring's defaults can drop records at Arrivals.java:1 and 1 more place.");
  }

  private static Finding info(String file, boolean lowered, List<Circumstance> circumstances) {
    Site site = Site.startOf(file);
    return new Finding(
        "a-rule",
        Severity.INFO,
        Confidence.HIGH,
        "It is lost.",
        site,
        List.of(),
        List.of(),
        "",
        "",
        Counterexample.NONE,
        List.of(),
        Optional.empty(),
        lowered,
        circumstances,
        new FixDetails(Optional.empty(), Optional.of(new FixDetails.Cause(site, "It loses."))));
  }

  private List<String> lines() {
    return new BuildSummary(result.build(), Commands.MAVEN).lines();
  }
}
