package dev.eoslint.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.Sample;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A row that fails or is not checked neither passes nor vanishes when written types are dropped.
 * One project in {@value #SAMPLE} is tried, and with {@code -Dsweeps.all} each.
 */
@Execution(ExecutionMode.CONCURRENT)
final class WrittenTypesTest {
  private static final int SAMPLE = 30;

  @Tag("sweep")
  @TestFactory
  Stream<DynamicTest> droppedTypesClearNoRow(@TempDir Path scratch) {
    return Stream.of(
            foldersIn(Repository.ruleFixtures())
                .flatMap(WrittenTypesTest::foldersIn)
                .flatMap(WrittenTypesTest::foldersIn),
            foldersIn(Repository.applications()),
            Repository.deliveryCases().values().stream())
        .flatMap(each -> each)
        .filter(project -> Sample.CURRENT.takesOneIn(SAMPLE, Repository.nameOf(project)))
        .map(
            project ->
                DynamicTest.dynamicTest(
                    Repository.nameOf(project), () -> compare(project, scratch)));
  }

  @Test
  void aspectsStayUnchecked(@TempDir Path scratch) throws IOException {
    Path project =
        Repository.root().resolve("test-fixtures/rules/not-checked/fires/aspect-calls-clients");

    assertThat(withoutTypes(Fixture.read(project)).mentions("RestTemplate client")).isFalse();
    assertThat(openRows(project)).hasSize(3);
    compare(project, scratch);
  }

  private static Stream<Path> foldersIn(Path parent) {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries.filter(Files::isDirectory).sorted().toList().stream();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void compare(Path project, Path scratch) throws IOException {
    Fixture original = Fixture.read(project);
    Fixture rewritten = withoutTypes(original);
    if (rewritten.texts().equals(original.texts())) {
      return;
    }
    Path copy = Files.createTempDirectory(scratch, "copy").resolve(original.name());
    original.write(copy);
    List<String> open = openRows(copy);
    if (!open.isEmpty()) {
      rewritten.write(copy);
      assertThat(openRows(copy)).as(Repository.nameOf(project)).containsAll(open);
    }
  }

  private static Fixture withoutTypes(Fixture original) {
    Fixture fixture = original;
    for (Rewrite rewrite : WrittenTypes.all()) {
      for (Change change : rewrite.changes().apply(fixture).toList()) {
        fixture = fixture.with(change);
      }
    }
    return fixture;
  }

  /** Returns the check and line of each row that fails or is not checked. */
  private static List<String> openRows(Path project) {
    return ShippedLinter.INSTANCE
        .lint(new LintRequest(project, List.of(project), LintSettings.defaults()))
        .coverage()
        .mainChecks()
        .items()
        .stream()
        .filter(
            row ->
                row.outcome() == CheckedItem.Outcome.FAILED
                    || row.outcome() == CheckedItem.Outcome.NOT_CHECKED)
        .map(row -> "%s %s:%d".formatted(row.check(), row.site().file(), row.site().startLine()))
        .toList();
  }
}
