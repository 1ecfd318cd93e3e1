package dev.eoslint.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Equivalent code gets the same findings and verdicts. CONTRIBUTING.md says how to run other seeds.
 */
final class RewriteTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void eachRewriteAppliesAndKeepsTheResult() throws IOException {
    List<Trials.Trial> trials = new Trials(folder).run(1, IntStream.range(0, Rewrite.all().size()));

    assertThat(trials)
        .extracting(Trials.Trial::rewrite)
        .containsExactlyElementsOf(Rewrite.all().stream().map(Rewrite::name).toList());
    assertSame(trials);
  }

  @Test
  @Tag("slow")
  void manyRewritesKeepTheResult() throws IOException {
    int count = Integer.getInteger("rewrites.count", 120);
    Pattern only = Pattern.compile(System.getProperty("rewrites.only", ".*"));
    IntStream numbers =
        IntStream.range(0, count)
            .filter(number -> only.matcher(Integer.toString(number)).matches());

    assertSame(new Trials(folder).run(Long.getLong("rewrites.seed", 2), numbers));
  }

  @Test
  void changedBehaviorIsNoticed() throws IOException {
    Rewrite swallow =
        Rewrite.of(
            "swallow the failure",
            target -> target.code().startsWith("cellar.store"),
            target ->
                target.becomes("try {\n" + target.code() + "\n} catch (SQLException ignored) {}"));

    Trials.Trial trial =
        new Trials(folder).run(swallow, "connect-task-sets-up-once", 0, 0).orElseThrow();

    assertThat(trial.differs()).isTrue();
    assertThat(trial.gained())
        .contains("CrateTask is at-most-once")
        .anyMatch(each -> each.endsWith(" in CrateTask.java"));
  }

  private static void assertSame(List<Trials.Trial> trials) {
    List<Trials.Trial> different = trials.stream().filter(Trials.Trial::differs).toList();

    assertThat(trials).isNotEmpty();
    assertThat(different)
        .withFailMessage(
            "%d of %d rewrites change the result:%n%s", different.size(), trials.size(), different)
        .isEmpty();
  }
}
