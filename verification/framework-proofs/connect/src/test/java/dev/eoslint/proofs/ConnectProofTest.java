package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Confirms on a broker what the Kafka Connect dialect assumes. */
final class ConnectProofTest {

  private static final Path WRONG = Path.of("src/test/resources/wrong");
  private static final Path FIXED = Path.of("src/test/resources/fixed");
  private static final int CREATED = 201;

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(ConnectProofTest::startBroker, ConnectProofTest::stopBroker);

  private static ChildBroker broker;

  @TempDir Path folder;

  private static void startBroker() {
    broker = ChildBroker.start();
    Topic readings = broker.createTopic("readings");
    readings.writeAndAbort("aborted");
    readings.write("kept");
  }

  private static void stopBroker() {
    broker.close();
  }

  @Test
  void eachMistakeIsReported() {
    assertThat(new Sample(folder).withCopy(WRONG.toString(), "connect").brokenRules())
        .containsExactlyInAnyOrder(
            "connector-exactly-once-not-enabled", "ignored-guarantee-setting");
  }

  @Test
  void fixedClusterHasNoFindings() {
    assertThat(new Sample(folder).withCopy(FIXED.toString(), "connect").brokenRules()).isEmpty();
  }

  @Test
  @Tag("slow")
  void defaultWorkerRejectsTheSourceAndItsSinkReadsAbortedRecords() throws Exception {
    try (ConnectWorker worker = new ConnectWorker(WRONG, broker, folder)) {
      assertThat(worker.create("source").body())
          .contains("does not have exactly-once source support enabled");
      assertThat(writtenBySink(worker)).containsExactly("aborted", "kept");
    }
  }

  @Test
  @Tag("slow")
  void fixedWorkerWritesInTransactionsAndItsSinkSkipsAbortedRecords() throws Exception {
    Topic lines = broker.createTopic("lines");

    try (ConnectWorker worker = new ConnectWorker(FIXED, broker, folder)) {
      assertThat(worker.create("source").statusCode()).isEqualTo(CREATED);
      Until.holds("the line is committed", () -> lines.stableEnd() > 0);

      assertThat(lines.values(IsolationLevel.READ_COMMITTED)).containsExactly("first");
      assertThat(broker.admin().listTransactions().all().get())
          .extracting(TransactionListing::transactionalId)
          .contains("fixed-source-0");
      assertThat(writtenBySink(worker)).containsExactly("kept");
    }
  }

  private static List<String> writtenBySink(ConnectWorker worker) throws Exception {
    assertThat(worker.create("sink").statusCode()).isEqualTo(CREATED);
    return worker.writtenUpTo("kept");
  }
}
