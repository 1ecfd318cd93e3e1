package dev.eoslint.differential.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What eoslint reports about transactions agrees with what the programs do when they run. */
final class ProtocolTest {
  private static final Path FOLDER = Path.of("target", "protocol");
  private static final double LEAST_RECALL = 0.8;

  @Test
  void findingsShowInSomeRunAndCertainBreaksFailTheBuild(@TempDir Path scratch) throws Exception {
    Batch batch =
        Batch.of(
            Long.getLong("protocol.seed", 1),
            Integer.getInteger("protocol.programs", 300),
            scratch);
    Report report = new Report(batch);
    report.writeTo(FOLDER);
    System.out.println(report.summary());

    assertThat(
            batch.those(Outcome::isRefuted).stream()
                .map(each -> each.program().name() + ": " + each.refutation()))
        .as("the refuted programs in %s", FOLDER.toAbsolutePath())
        .isEmpty();
    assertThat(batch.recall())
        .as("the recall; the missed programs are in %s", FOLDER.toAbsolutePath())
        .isGreaterThanOrEqualTo(LEAST_RECALL);
  }
}
