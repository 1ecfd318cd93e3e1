package dev.eoslint.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.account.CheckedItem;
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
 * A row that fails or is not checked neither passes nor vanishes when written types are dropped.
 * One project in {@value #SAMPLE} is tried, and with {@code -Dsweeps.all} each.
 */
@Execution(ExecutionMode.CONCURRENT)
final class WrittenTypesTest {
  private static final int SAMPLE = 30;

  /**
   * Here only a written type says that an object from unread code is a consumer, wraps a producer,
   * or holds Flink's settings. Without it the row is gone or not applicable, but must still not
   * pass.
   */
  private static final Set<String> KNOWN_BY_WRITTEN_TYPE =
      Set.of(
          "offsets-assumed-contiguous/silent/type-of-another-library",
          "offsets-not-in-transaction/silent/consumer-of-unknown-origin",
          "transaction-not-completed/fires/wrapper-from-a-library-pool",
          "transactional-id-shared-in-process/fires/flink-sinks-read-one-option");

  @Tag("sweep")
  @TestFactory
  Stream<DynamicTest> droppedTypesClearNoRow(@TempDir Path scratch) {
    return Repository.projects()
        .filter(project -> Sample.CURRENT.takesOneIn(SAMPLE, Repository.nameOf(project)))
        .map(project ->
            DynamicTest.dynamicTest(Repository.nameOf(project), () -> compare(project, scratch)));
  }

  @Test
  void aspectsStayUnchecked(@TempDir Path scratch) throws IOException {
    Path project =
        Repository.root().resolve("test-fixtures/rules/not-checked/fires/aspect-calls-clients");

    assertThat(withoutTypes(Fixture.read(project)).mentions("RestTemplate client")).isFalse();
    assertThat(rows(project).filter(WrittenTypesTest::isOpen)).hasSize(3);
    compare(project, scratch);
  }

  private static void compare(Path project, Path scratch) throws IOException {
    Fixture original = Fixture.read(project);
    Fixture rewritten = withoutTypes(original);
    if (rewritten.texts().equals(original.texts())) {
      return;
    }
    Path copy = Files.createTempDirectory(scratch, "copy").resolve(original.name());
    original.write(copy);
    List<CheckedItem> open = rows(copy).filter(WrittenTypesTest::isOpen).toList();
    if (open.isEmpty()) {
      return;
    }
    rewritten.write(copy);
    List<CheckedItem> after = rows(copy).toList();
    List<String> stillOpen =
        after.stream().filter(WrittenTypesTest::isOpen).map(WrittenTypesTest::placeOf).toList();
    List<String> cleared =
        open.stream()
            .map(WrittenTypesTest::placeOf)
            .filter(row -> !stillOpen.contains(row))
            .toList();

    assertThat(after)
        .filteredOn(row -> row.outcome() == CheckedItem.Outcome.PASSED)
        .extracting(WrittenTypesTest::placeOf)
        .noneMatch(cleared::contains);
    if (KNOWN_BY_WRITTEN_TYPE.stream().noneMatch(project::endsWith)) {
      // A row moves to its client if the value of a setting is lost.
      for (CheckedItem row : open) {
        assertThat(countLike(row, after))
            .as("open rows like %s", placeOf(row))
            .isGreaterThanOrEqualTo(countLike(row, open));
      }
    }
  }

  /** Counts the open rows of the same check and file. */
  private static long countLike(CheckedItem row, List<CheckedItem> all) {
    return all.stream()
        .filter(WrittenTypesTest::isOpen)
        .filter(each -> each.check() == row.check() && each.site().file().equals(row.site().file()))
        .count();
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

  private static Stream<CheckedItem> rows(Path project) {
    return ShippedLinter.INSTANCE
        .lint(new LintRequest(project, List.of(project), LintSettings.defaults()))
        .coverage()
        .mainChecks()
        .items()
        .stream();
  }

  private static boolean isOpen(CheckedItem row) {
    return row.outcome() == CheckedItem.Outcome.FAILED
        || row.outcome() == CheckedItem.Outcome.NOT_CHECKED;
  }

  private static String placeOf(CheckedItem row) {
    return "%s %s:%d".formatted(row.check(), row.site().file(), row.site().startLine());
  }
}
