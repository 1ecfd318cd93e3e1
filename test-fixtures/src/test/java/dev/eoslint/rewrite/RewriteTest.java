package dev.eoslint.rewrite;

import static dev.eoslint.rewrite.Trial.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Equivalent code gets the same findings and verdicts. test-fixtures/README.md says how to run
 * other seeds.
 */
final class RewriteTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  @Tag("sweep")
  void eachRewriteAppliesAndKeepsTheResult() throws IOException {
    List<Trial> trials = new Trials(folder).run(1, IntStream.range(0, Rewrite.all().size()));

    assertThat(trials)
        .flatExtracting(Trial::rewrites)
        .containsExactlyElementsOf(Rewrite.all().stream().map(Rewrite::name).toList());
    assertSame(trials);
  }

  @Test
  @Tag("slow")
  void manyRewritesKeepTheResult() throws IOException {
    assertSame(new Trials(folder).run(Long.getLong("rewrites.seed", 4), Trial.numbers(120)));
  }

  @Test
  @Tag("sweep")
  void addedNamesKeepTheResult() throws IOException {
    assertSame(
        new Trials(folder).run(Names.all(), Long.getLong("rewrites.seed", 4), Trial.numbers(40)));
  }

  /** Each of these needs a mechanism of the engine that a random batch seldom meets. */
  @Tag("sweep")
  @ParameterizedTest
  @CsvSource({
    "interface in the file of its bean, recover-returns-false-bad, 16",
    "lambda to method reference, plain-commit-after-enqueue-good, 41",
    "strategy chosen by data, subclass-producer-in-transaction, 13",
    "loop to forEach, outbox-position-passes-failed-row, 26",
    "sealed switch, db-offset-on-other-connection-good, 43",
    "record patterns, tx-per-record, 41",
    "namesake in a closed scope, sp-rest-endpoint-fire-and-forget, 16",
    "namesake in a closed scope, guava-async-bus, 23",
    "mapper, swallowed-insert-behind-optional-of-a-mapper, 20",
    "log before, decorated-supplier-in-try, 23",
    "Optional.ifPresent, static-topic-name-is-reassigned, 13",
    "stream of one, connect-task-rethrows-in-helper, 26",
    "value from a helper, post-without-record-data-is-no-effect, 41",
    "joined task, rate-limit-drops-record, 20",
    "reference to a helper, loop-that-a-constructor-calls-good, 30",
    "joined task, work-in-function-of-inherited-library-method, 14",
    "joined task that unwraps its failure, loop-batch-executed-later, 12",
    "joined task that unwraps its failure, revoke-commits-unwritten-buffer-bad, 30"
  })
  void rewriteAtLineKeepsTheResult(String name, String fixture, int line) throws IOException {
    Rewrite anywhere = Rewrite.named(name);
    Rewrite atLine =
        new Rewrite(
            name, anywhere.changes().andThen(all -> all.filter(each -> each.line() == line)));

    assertSame(new Trials(folder).run(atLine, fixture, 0, 0).stream().toList());
  }

  /** Only the declarations tell the id of a producer that a library creates. */
  @ParameterizedTest
  @CsvSource({
    "namesake in a closed scope, silent/unread-producer-gets-field",
    "static import, fires/unread-producer-gets-literal"
  })
  void namesAreResolvedBesideAnUnreadProducer(String name, String fixture) throws IOException {
    assertSame(
        new Trials(folder)
            .runEverywhere(
                Rewrite.named(name), Path.of("rules/hardcoded-transactional-id", fixture)));
  }

  @Test
  void changedBehaviorIsNoticed() throws IOException {
    Rewrite swallow =
        Rewrite.of(
            "swallow the failure",
            target -> target.code().startsWith("cellar.store"),
            target ->
                target.becomes("try {\n" + target.code() + "\n} catch (SQLException ignored) {}"));

    Trial trial = new Trials(folder).run(swallow, "connect-task-sets-up-once", 0, 0).orElseThrow();

    assertThat(trial.differs()).isTrue();
    assertThat(trial.gained())
        .contains("CrateTask is at-most-once")
        .anyMatch(each -> each.endsWith(" in CrateTask.java"));
  }
}
