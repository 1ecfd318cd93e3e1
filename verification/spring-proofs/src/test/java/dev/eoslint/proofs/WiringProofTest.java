package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.JobCallingItself;
import dev.eoslint.proofs.beans.JobWithoutTransaction;
import dev.eoslint.proofs.beans.SendInLocalTransaction;
import dev.eoslint.proofs.beans.TransactionalJob;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/** Settings, factories and proxies that decide whether a transaction exists and how long. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class WiringProofTest {
  private static final String[] BACKLOG =
      IntStream.range(0, BootProgram.FULL_BATCH_SIZE)
          .mapToObj(Integer::toString)
          .toArray(String[]::new);

  @Test
  void containerWithoutTheManagerSkipsEveryRecord(Broker broker) {
    try (BootApplication app = BootProgram.CONTAINER_WITHOUT_MANAGER.start(broker)) {
      app.consume("good");
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void containerWithTheManagerForwards(Broker broker) {
    try (BootApplication app = BootProgram.CONTAINER_WITH_MANAGER.start(broker)) {
      app.consume("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void ownFactoryDropsThePrefixAndFailsTheStart(Broker broker) {
    assertThatThrownBy(() -> BootProgram.FACTORY_WITHOUT_PREFIX.start(broker).close())
        .rootCause()
        .hasMessageContaining("must support transactions");
  }

  @Test
  void ownFactoryThatSetsThePrefixCommits(Broker broker) {
    try (BootApplication app = BootProgram.FACTORY_WITH_PREFIX.start(broker)) {
      app.bean(SendInLocalTransaction.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void templateWithoutPrefixRefusesATransaction(Broker broker) {
    try (BootApplication app = BootProgram.TEMPLATE_WITHOUT_PREFIX.start(broker)) {
      assertThatThrownBy(() -> app.bean(SendInLocalTransaction.class).accept("good"))
          .hasMessageContaining("does not support transactions");
    }
  }

  @Test
  void templateWithPrefixCommits(Broker broker) {
    try (BootApplication app = BootProgram.TEMPLATE_WITH_PREFIX.start(broker)) {
      app.bean(SendInLocalTransaction.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void commonIsolationLevelIsOverridden(Broker broker) {
    try (BootApplication app = BootProgram.COMMON_ISOLATION_LEVEL.start(broker)) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactlyInAnyOrder("aborted", "good");
    }
  }

  @Test
  void consumerIsolationLevelHidesAbortedRecords(Broker broker) {
    try (BootApplication app = BootProgram.CONSUMER_ISOLATION_LEVEL.start(broker)) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void ownMapDropsTheIsolationLevel(Broker broker) {
    try (BootApplication app = BootProgram.CONSUMERS_FROM_OWN_MAP.start(broker)) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactlyInAnyOrder("aborted", "good");
    }
  }

  @Test
  void mapFromThePropertiesKeepsTheIsolationLevel(Broker broker) {
    try (BootApplication app = BootProgram.CONSUMERS_FROM_PROPERTIES.start(broker)) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void scheduledSendFindsNoTransaction(Broker broker) {
    try (BootApplication app = BootProgram.JOB_WITHOUT_TRANSACTION.start(broker)) {
      assertThatThrownBy(app.bean(JobWithoutTransaction.class)::run)
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void selfInvocationStartsNoTransaction(Broker broker) {
    try (BootApplication app = BootProgram.JOB_CALLING_ITSELF.start(broker)) {
      assertThatThrownBy(app.bean(JobCallingItself.class)::run)
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void callThroughTheProxyCommits(Broker broker) {
    try (BootApplication app = BootProgram.TRANSACTIONAL_JOB.start(broker)) {
      app.bean(TransactionalJob.class).run();
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void fullBatchIsAborted(Broker broker) {
    try (BootApplication app = BootProgram.FULL_BATCH.start(broker)) {
      consumeBacklog(app);
      Topic output = app.topic("-out");
      Until.holds("the first transaction has ended", () -> output.stableEnd() > 0);
      assertThat(output.values(IsolationLevel.READ_UNCOMMITTED)).contains(BACKLOG[0]);
      assertThat(output.values(IsolationLevel.READ_COMMITTED)).isEmpty();
    }
  }

  @Test
  void smallBatchesCommit(Broker broker) {
    try (BootApplication app = BootProgram.SMALL_BATCHES.start(broker)) {
      consumeBacklog(app);
      Until.holds("the input is committed", () -> app.offset() == BACKLOG.length);
      assertThat(app.output()).containsExactly(BACKLOG);
    }
  }

  private static void consumeAbortedThenGood(BootApplication app) {
    app.topic("").writeAndAbort("aborted");
    app.topic("").write("good");
    Until.holds("the last record is stored", () -> app.rows().contains("good"));
  }

  /** The listener starts after the records are written, so its first batch is full. */
  private static void consumeBacklog(BootApplication app) {
    app.topic("").write(BACKLOG);
    app.bean(KafkaListenerEndpointRegistry.class).start();
  }
}
