package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.beans.ConsumersFromOwnMap;
import dev.eoslint.proofs.beans.ConsumersFromProperties;
import dev.eoslint.proofs.beans.ContainerWithManager;
import dev.eoslint.proofs.beans.ContainerWithoutManager;
import dev.eoslint.proofs.beans.FactoryWithPrefix;
import dev.eoslint.proofs.beans.FactoryWithoutPrefix;
import dev.eoslint.proofs.beans.Forward;
import dev.eoslint.proofs.beans.ForwardSlowBatch;
import dev.eoslint.proofs.beans.JobCallingItself;
import dev.eoslint.proofs.beans.JobWithoutTransaction;
import dev.eoslint.proofs.beans.SendInLocalTransaction;
import dev.eoslint.proofs.beans.StopOnFailure;
import dev.eoslint.proofs.beans.Store;
import dev.eoslint.proofs.beans.TransactionalJob;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/** Settings, factories and proxies that decide whether a transaction exists and how long. */
@ExtendWith(BrokerExtension.class)
final class WiringProofTest {
  private static final String[] BACKLOG =
      IntStream.range(0, 20).mapToObj(Integer::toString).toArray(String[]::new);

  @Test
  void containerWithoutTheManagerSkipsEveryRecord(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Forward.class, ContainerWithoutManager.class)
            .transactional()
            .start("send-outside-transaction")) {
      app.consume("good");
      assertThat(app.output()).isEmpty();
    }
  }

  @Test
  void containerWithTheManagerForwards(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Forward.class, ContainerWithManager.class)
            .transactional()
            .start()) {
      app.consume("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void ownFactoryDropsThePrefixAndFailsTheStart(Broker broker) {
    BootProject project = new BootProject(broker, FactoryWithoutPrefix.class).transactional();
    assertThatThrownBy(() -> project.start("transactional-api-without-id").close())
        .rootCause()
        .hasMessageContaining("must support transactions");
  }

  @Test
  void ownFactoryThatSetsThePrefixCommits(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInLocalTransaction.class, FactoryWithPrefix.class)
            .transactional()
            .start()) {
      app.bean(SendInLocalTransaction.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void templateWithoutPrefixRefusesATransaction(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInLocalTransaction.class)
            .start("transactional-api-without-id")) {
      assertThatThrownBy(() -> app.bean(SendInLocalTransaction.class).accept("good"))
          .hasMessageContaining("does not support transactions");
    }
  }

  @Test
  void templateWithPrefixCommits(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, SendInLocalTransaction.class).transactional().start()) {
      app.bean(SendInLocalTransaction.class).accept("good");
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void commonIsolationLevelIsOverridden(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Store.class, StopOnFailure.class)
            .isolationLevelAs("spring.kafka.properties.isolation.level")
            .start("ignored-guarantee-setting")) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactlyInAnyOrder("aborted", "good");
    }
  }

  @Test
  void consumerIsolationLevelHidesAbortedRecords(Broker broker) {
    try (BootApplication app = new BootProject(broker, Store.class, StopOnFailure.class).start()) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void ownMapDropsTheIsolationLevel(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Store.class, StopOnFailure.class, ConsumersFromOwnMap.class)
            .start("ignored-guarantee-setting")) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactlyInAnyOrder("aborted", "good");
    }
  }

  @Test
  void mapFromThePropertiesKeepsTheIsolationLevel(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, Store.class, StopOnFailure.class, ConsumersFromProperties.class)
            .start()) {
      consumeAbortedThenGood(app);
      assertThat(app.rows()).containsExactly("good");
    }
  }

  @Test
  void scheduledSendFindsNoTransaction(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, JobWithoutTransaction.class)
            .transactional()
            .start("send-outside-transaction")) {
      assertThatThrownBy(app.bean(JobWithoutTransaction.class)::run)
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void selfInvocationStartsNoTransaction(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, JobCallingItself.class)
            .transactional()
            .start("send-outside-transaction")) {
      assertThatThrownBy(app.bean(JobCallingItself.class)::run)
          .hasMessageContaining("No transaction is in process");
    }
  }

  @Test
  void callThroughTheProxyCommits(Broker broker) {
    try (BootApplication app =
        new BootProject(broker, TransactionalJob.class).transactional().start()) {
      app.bean(TransactionalJob.class).run();
      assertThat(app.output()).containsExactly("good");
    }
  }

  @Test
  void fullBatchIsAborted(Broker broker) {
    try (BootApplication app =
        slowBatches(broker, BACKLOG.length).start("transaction-outlives-timeout")) {
      consumeBacklog(app);
      Topic output = app.topic("-out");
      Until.holds("the first transaction has ended", () -> output.stableEnd() > 0);
      assertThat(output.values(IsolationLevel.READ_UNCOMMITTED)).contains(BACKLOG[0]);
      assertThat(output.values(IsolationLevel.READ_COMMITTED)).isEmpty();
    }
  }

  @Test
  void smallBatchesCommit(Broker broker) {
    try (BootApplication app = slowBatches(broker, 1).start()) {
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

  private static BootProject slowBatches(Broker broker, int size) {
    return new BootProject(broker, ForwardSlowBatch.class)
        .transactional()
        .with("spring.kafka.listener.auto-startup=false")
        .with("spring.kafka.consumer.max-poll-records=" + size)
        .with("spring.kafka.producer.properties.transaction.timeout.ms=3000");
  }

  /** The listener starts after the records are written, so its first batch is full. */
  private static void consumeBacklog(BootApplication app) {
    app.topic("").write(BACKLOG);
    app.bean(KafkaListenerEndpointRegistry.class).start();
  }
}
