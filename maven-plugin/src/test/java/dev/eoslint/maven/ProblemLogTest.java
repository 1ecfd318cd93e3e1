package dev.eoslint.maven;

import static dev.eoslint.maven.Results.finding;
import static dev.eoslint.maven.Results.incomplete;
import static dev.eoslint.maven.Results.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.maven.IntelliJBuildTree.ErrorNode;
import dev.eoslint.maven.IntelliJBuildTree.Node;
import dev.eoslint.maven.IntelliJBuildTree.WarningNode;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each error and warning gets one node in IntelliJ IDEA's build tree, and nothing else does. */
final class ProblemLogTest {

  private static final String HEADLINE = "a-rule: Something is wrong here.";

  @TempDir private Path root;
  private RecordingLog log = new RecordingLog();

  @Test
  void everyErrorAndWarningHasANodeInEveryKindOfFile() {
    Finding[] findings =
        Stream.of(".java", ".kt", ".yml", ".properties")
            .flatMap(kind ->
                Stream.of(
                    finding("A" + kind, Severity.ERROR),
                    finding("B" + kind, Severity.WARNING),
                    finding("C" + kind, Severity.INFO)))
            .toArray(Finding[]::new);

    assertThat(treeOf(findings))
        .containsExactlyInAnyOrder(
            error("A.java"),
            error("A.kt"),
            warning("A.yml", "error: " + HEADLINE),
            warning("A.properties", "error: " + HEADLINE),
            error("B.java"),
            error("B.kt"),
            warning("B.yml", HEADLINE),
            warning("B.properties", HEADLINE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"A.java", "A.kt"})
  void detailsOfAnErrorMakeNoNodesAndKeepTheirText(String file) {
    Finding finding =
        errorIn(file, "It is wrong.", place("B.java", "begins"), place("C.kt", "sends 'x.java:1'"));

    assertThat(treeOf(finding)).containsExactly(error(file));
    assertThat(String.join("\n", log.lines()))
        .contains("see: begins (B.java:1); sends 'x.java:1' (C.kt:1)");
  }

  @Test
  void errorInSettingsOpensTheCodeThatItNames() {
    assertThat(treeOf(errorIn("a.yml", "It is wrong.", place("B.java", "begins"))))
        .containsExactly(error("B.java"));
  }

  @ParameterizedTest
  @CsvSource({"a.yml, x.java:1", "a.properties, x.kt:1", "A.kt, x.java:1", "A.java, x.kt:1"})
  void valueThatLooksLikeAPlaceIsNotTakenForTheFile(String file, String value) {
    String message = "The id '%s' is shared.".formatted(value);

    assertThat(treeOf(errorIn(file, message)))
        .containsExactly(warning(file, "error: a-rule: " + message));
  }

  @Test
  void laterPlaceInTheSameLanguageLeavesAnErrorItsLevel() {
    assertThat(treeOf(errorIn("A.java", "The id is that of B.java:3.")))
        .containsExactly(error("A.java"));
  }

  @Test
  void errorInAJarOpensNoFile() {
    assertThat(treeOf(finding("starter.jar!/A.java", Severity.ERROR)))
        .containsExactly(
            new WarningNode("starter.jar!/A.java:[1,1] error: " + HEADLINE, List.of()));
  }

  @Test
  void gapsAndNoticesHaveNodesOfTheirOwn() {
    LintResult result =
        result(root, List.of(finding("A.java", Severity.WARNING)), List.of(incomplete("C.java")));

    assertThat(treeOf(Results.withGapIn("b.yml", result)))
        .containsExactly(
            error("A.java"),
            error("C.java"),
            warning(
                "b.yml", "not checked (unreadable-file): It cannot be parsed. Fix: Correct it."));
  }

  @Test
  void warningOfMavenDoesNotSwallowTheFirstFinding() {
    log.warn("A POM is missing.");

    assertThat(treeOf(finding("a.yml", Severity.WARNING))).endsWith(warning("a.yml", HEADLINE));
  }

  @Test
  void quietBuildStillLogsWhatFailsInSettings() {
    log = RecordingLog.quiet();

    treeOf(finding("a.yml", Severity.ERROR), finding("b.yml", Severity.WARNING));

    assertThat(log.lines())
        .containsExactly(
            "[ERROR] " + root.resolve("a.yml") + ":[1,1] error: " + HEADLINE,
            "[ERROR] " + root.resolve("b.yml") + ":[1,1] " + HEADLINE);
  }

  private List<Node> treeOf(Finding... findings) {
    return treeOf(result(root, List.of(findings), List.of()));
  }

  private List<Node> treeOf(LintResult result) {
    Transcript transcript = new Transcript();
    ModuleLog module = new ModuleLog(transcript, ModuleLog.PREFIX);
    module.write(result);
    module.close(result, Duration.ZERO, Optional.of(root));
    ModuleLog.print(
        new LoggedEntries(new HashSet<>(), new HashMap<>(), /* detailed= */ true)
            .takeNew(transcript),
        log);
    return IntelliJBuildTree.of(log);
  }

  private Node error(String file) {
    return new ErrorNode(root.resolve(file).toString());
  }

  private Node warning(String file, String text, String... details) {
    return new WarningNode(root.resolve(file) + ":[1,1] " + text, List.of(details));
  }

  private static Finding errorIn(String file, String message, RelatedSite... related) {
    return new Finding(
        "a-rule",
        Severity.ERROR,
        Confidence.HIGH,
        message,
        Site.startOf(file),
        List.of(related),
        List.of());
  }

  private static RelatedSite place(String file, String label) {
    return new RelatedSite(Site.startOf(file), label);
  }
}
