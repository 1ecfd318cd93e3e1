package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.producernotclosed.Repaired;
import dev.eoslint.proofs.programs.producernotclosed.Wrong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class ProducerNotClosedTest {

  static final Proof PROOF =
      new Proof("producer-not-closed", Wrong.class, Repaired.class)
          .alsoReportedBy("unchecked-send");

  @Test
  void theRecordsEndWithTheProcess(Broker broker) throws IOException, InterruptedException {
    Topic empty = broker.createTopic("producer-not-closed.wrong");
    int end = run(Wrong.class, broker, empty);
    Topic full = broker.createTopic("producer-not-closed.repaired");
    int endOfRepaired = run(Repaired.class, broker, full);

    assertThat(end).isZero();
    assertThat(empty.values(IsolationLevel.READ_UNCOMMITTED)).isEmpty();
    assertThat(endOfRepaired).isZero();
    assertThat(full.committed()).containsExactly("t1", "t2", "t3");
    // Without the close, nothing waits for the sends either.
    PROOF.observed(
        "an application sent three records and exited without an error, and the topic held %d records"
            .formatted(empty.end()),
        "the topic held all three");
  }

  /** Runs a program in a process of its own, and returns the code that it ends with. */
  private static int run(Class<?> program, Broker broker, Topic topic)
      throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Process process =
        new ProcessBuilder(
                java.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                program.getName(),
                broker.bootstrapServers(),
                topic.name())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }
}
