package dev.eoslint.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.javaparser.ast.stmt.ExpressionStmt;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.Sample;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A call that moves behind a registry with a harmful decoy gains no warning, and none of the rows
 * that have failed passes. One project in {@value #SAMPLE} is tried, and with {@code -Dsweeps.all}
 * each.
 */
@Execution(ExecutionMode.CONCURRENT)
final class RegistriesTest {
  private static final int SAMPLE = 20;

  private static final String FUNCTIONS =
      """
      java.util.Map.<String, Runnable>of(
          "work", () -> { %s },
          "idle", () -> {},
          "decoy", () -> new org.springframework.web.client.RestTemplate()
              .postForLocation("https://decoy.example/fees", 1))
          .get(vendor.Routes.current()).run();\
      """;

  @Tag("sweep")
  @TestFactory
  Stream<DynamicTest> guessNeitherBlamesNorClears(@TempDir Path scratch) {
    return Repository.projects()
        .filter(project -> Sample.CURRENT.takesOneIn(SAMPLE, Repository.nameOf(project)))
        .map(project ->
            DynamicTest.dynamicTest(Repository.nameOf(project), () -> compare(project, scratch)));
  }

  /** Behind the registry, the search cannot tell that the first call has the id of the second. */
  @Test
  void aGuessBeforeAnInboxCallWithTheSameIdDefeatsNoCheck(@TempDir Path scratch)
      throws IOException {
    compare(
        Repository.ruleFixtures()
            .resolve("duplicate-check-skips-work/fires/inbox-calls-with-one-id"),
        scratch);
  }

  private static void compare(Path project, Path scratch) throws IOException {
    Fixture original = Fixture.read(project);
    List<Change> changes =
        Stream.concat(Collaborators.inRegistry(original), inMapOfFunctions(original)).toList();
    // A promise needs proof, so any doubt breaks it.
    if (changes.isEmpty() || original.mentions("eoslint:guarantee|guarantees:")) {
      return;
    }
    LintResult before = lint(original, scratch);
    for (Change change : changes) {
      LintResult after = lint(original.with(change), scratch);
      String place =
          "%s at %s:%d".formatted(Repository.nameOf(project), change.path(), change.line());

      assertThat(warnings(after)).as(place).isSubsetOf(warnings(before));
      assertThat(rows(after, Set.of(CheckedItem.Outcome.FAILED, CheckedItem.Outcome.NOT_CHECKED)))
          .as(place)
          .containsAll(rows(before, Set.of(CheckedItem.Outcome.FAILED)));
    }
  }

  /** Makes each call statement of a transactional listener one of three functions in a map. */
  private static Stream<Change> inMapOfFunctions(Fixture fixture) {
    return Target.in(fixture)
        .filter(any -> fixture.mentions("transaction-id-prefix|[Tt]ransactionIdPrefix"))
        .filter(target -> target.method().isAnnotationPresent("KafkaListener"))
        .filter(target -> target.statement() instanceof ExpressionStmt && target.canBeLambda())
        .map(target -> target.becomes(FUNCTIONS.formatted(target.code())));
  }

  private static LintResult lint(Fixture fixture, Path scratch) throws IOException {
    Path copy = Files.createTempDirectory(scratch, "copy").resolve(fixture.name());
    fixture.write(copy);
    return ShippedLinter.INSTANCE.lint(
        new LintRequest(copy, List.of(copy), ShippedLinter.WITHOUT_DOUBTS));
  }

  /**
   * Returns the rule and file of each warning and error; the rewrite moves lines. A missing
   * isolation level counts as an info too, which it only is while the listener is shown to change
   * nothing.
   */
  private static List<String> warnings(LintResult result) {
    return result.findings().stream()
        .filter(finding ->
            finding.severity() != Severity.INFO
                || finding.rule().equals("pipeline-reads-uncommitted"))
        .map(finding -> finding.rule() + " in " + finding.site().file())
        .toList();
  }

  private static List<String> rows(LintResult result, Set<CheckedItem.Outcome> outcomes) {
    return result.coverage().mainChecks().items().stream()
        .filter(row -> outcomes.contains(row.outcome()))
        .map(row -> row.check() + " in " + row.site().file())
        .toList();
  }
}
