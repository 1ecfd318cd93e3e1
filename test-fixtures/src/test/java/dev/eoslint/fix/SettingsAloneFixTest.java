package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fix of settings whose code is not seen is safe only if it needs nothing of that code. */
final class SettingsAloneFixTest {
  private static final String FILE = "kafka.properties";

  @TempDir private Path root;

  @Test
  void aPlainConsumerKeepsAutoCommitUnlessAskedTo() throws IOException, CheckException {
    FixProject project =
        new FixProject(root)
            .write(FILE, "transactional.id=relay-${HOSTNAME}\nenable.auto.commit=true\n");

    assertThat(project.fixed(FILE))
        .contains("enable.auto.commit=true", "isolation.level=read_committed");
    assertThat(project.fixedUnsafely(FILE)).contains("enable.auto.commit=false");
  }

  @Test
  void aContainerCommitsInPlaceOfAutoCommit() throws IOException, CheckException {
    FixProject project =
        new FixProject(root)
            .write(
                FixProject.PROPERTIES,
                "spring.kafka.producer.transaction-id-prefix=relay-${HOSTNAME}-\nspring.kafka.consumer.enable-auto-commit=true\n");

    assertThat(project.fixed(FixProject.PROPERTIES))
        .contains("consumer.enable-auto-commit=false", "consumer.isolation-level=read_committed");
  }

  @Test
  void aNewKeyUnderAnOwnPrefixMayNotReachTheConsumer() throws IOException {
    FixProject project =
        new FixProject(root)
            .write(
                FILE,
                "producer.transactional.id=relay-${HOSTNAME}\nconsumer.enable.auto.commit=false\n");

    assertThat(project.riskOf("pipeline-reads-uncommitted").orElseThrow())
        .contains("must pass the new key");
  }
}
