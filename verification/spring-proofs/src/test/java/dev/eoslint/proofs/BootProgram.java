package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.beans.AckInFinally;
import dev.eoslint.proofs.beans.AckInTask;
import dev.eoslint.proofs.beans.AckInTransaction;
import dev.eoslint.proofs.beans.AckOnlyOnSuccess;
import dev.eoslint.proofs.beans.AckThenForwardInSteps;
import dev.eoslint.proofs.beans.AckThenStore;
import dev.eoslint.proofs.beans.AsyncStore;
import dev.eoslint.proofs.beans.CommitRecovered;
import dev.eoslint.proofs.beans.ConsumersFromOwnMap;
import dev.eoslint.proofs.beans.ConsumersFromProperties;
import dev.eoslint.proofs.beans.ContainerWithManager;
import dev.eoslint.proofs.beans.ContainerWithoutManager;
import dev.eoslint.proofs.beans.DatabaseManager;
import dev.eoslint.proofs.beans.DeadLetters;
import dev.eoslint.proofs.beans.DeadLettersAfterRollback;
import dev.eoslint.proofs.beans.FactoryWithPrefix;
import dev.eoslint.proofs.beans.FactoryWithoutPrefix;
import dev.eoslint.proofs.beans.Forward;
import dev.eoslint.proofs.beans.ForwardAndWait;
import dev.eoslint.proofs.beans.ForwardInSteps;
import dev.eoslint.proofs.beans.ForwardSlowBatch;
import dev.eoslint.proofs.beans.JobCallingItself;
import dev.eoslint.proofs.beans.JobWithoutTransaction;
import dev.eoslint.proofs.beans.JpaWithNamedManager;
import dev.eoslint.proofs.beans.JpaWithUnnamedManager;
import dev.eoslint.proofs.beans.LoggingHandler;
import dev.eoslint.proofs.beans.LoggingRecoverer;
import dev.eoslint.proofs.beans.OutboxRelay;
import dev.eoslint.proofs.beans.PlainTemplate;
import dev.eoslint.proofs.beans.PostInTaskInSteps;
import dev.eoslint.proofs.beans.PostWithKeyInSteps;
import dev.eoslint.proofs.beans.RelayDeletingFirst;
import dev.eoslint.proofs.beans.RelayDeletingInTransaction;
import dev.eoslint.proofs.beans.RelayWithoutWait;
import dev.eoslint.proofs.beans.SecondRetryListener;
import dev.eoslint.proofs.beans.SendAfterCommit;
import dev.eoslint.proofs.beans.SendAndLog;
import dev.eoslint.proofs.beans.SendAndStore;
import dev.eoslint.proofs.beans.SendInLocalTransaction;
import dev.eoslint.proofs.beans.SendInSecondTransaction;
import dev.eoslint.proofs.beans.SendInTask;
import dev.eoslint.proofs.beans.SendInTransaction;
import dev.eoslint.proofs.beans.SendOnSameThread;
import dev.eoslint.proofs.beans.SendWithRetryTopic;
import dev.eoslint.proofs.beans.SingleWorker;
import dev.eoslint.proofs.beans.StopOnFailure;
import dev.eoslint.proofs.beans.Store;
import dev.eoslint.proofs.beans.StoreAndLog;
import dev.eoslint.proofs.beans.StoreInTask;
import dev.eoslint.proofs.beans.StoreThenAck;
import dev.eoslint.proofs.beans.SynchronizedRelay;
import dev.eoslint.proofs.beans.TransactionAfterCommit;
import dev.eoslint.proofs.beans.TransactionalJob;
import dev.eoslint.proofs.beans.TransactionalRelay;
import dev.eoslint.proofs.beans.TwoFactories;
import dev.eoslint.proofs.beans.TwoWritesAndSend;
import dev.eoslint.proofs.beans.WriteWithOutbox;
import dev.eoslint.proofs.programs.verdicts.Steps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The applications of the proofs, each with exactly the rules that warn of it. Only these can be
 * started, and {@link BootLintTest} lints them all.
 */
enum BootProgram {
  // DatabaseProofTest
  SEND_IN_DATABASE_TRANSACTION(new BootProject(SendInTransaction.class), "dual-write"),
  OUTBOX(new BootProject(WriteWithOutbox.class, OutboxRelay.class)),
  SYNCHRONIZED_WRITES_WITH_REJECTED_SEND(
      new BootProject(TwoWritesAndSend.class, DatabaseManager.class)
          .transactional()
          .rejectingOutput()),
  RELAY_WITHOUT_WAIT(new BootProject(RelayWithoutWait.class).rejectingOutput(), "unchecked-send"),
  RELAY_DELETING_FIRST(new BootProject(RelayDeletingFirst.class).rejectingOutput(), "dual-write"),
  WAITING_RELAY(new BootProject(OutboxRelay.class).rejectingOutput()),
  RELAY_DELETING_IN_TRANSACTION(
      new BootProject(RelayDeletingInTransaction.class, DatabaseManager.class)
          .transactional()
          .rejectingOutput(),
      "database-commit-in-transaction"),
  SYNCHRONIZED_RELAY(
      new BootProject(SynchronizedRelay.class, DatabaseManager.class)
          .transactional()
          .rejectingOutput(),
      "database-commit-in-transaction"),
  TRANSACTIONAL_RELAY(new BootProject(TransactionalRelay.class).transactional().rejectingOutput()),
  WRITES_UNDER_KAFKA_MANAGER(
      new BootProject(TwoWritesAndSend.class).transactional(), "transaction-manager-mismatch"),
  WRITES_UNDER_DATABASE_MANAGER(
      new BootProject(TwoWritesAndSend.class, DatabaseManager.class).transactional()),
  JPA_WITH_UNNAMED_MANAGER(
      new BootProject(JpaWithUnnamedManager.class).transactional().withJpa(),
      "transaction-manager-mismatch"),
  JPA_WITH_NAMED_MANAGER(new BootProject(JpaWithNamedManager.class).transactional().withJpa()),

  // ListenerProofTest
  STORE_AND_LOG(
      new BootProject(StoreAndLog.class, DeadLetters.class), "failure-skipped-then-committed"),
  ACK_ONLY_ON_SUCCESS(
      new BootProject(AckOnlyOnSuccess.class, DeadLetters.class).ackMode("manual"),
      "failure-skipped-then-committed"),
  LOGGING_HANDLER(
      new BootProject(Store.class, LoggingHandler.class), "failure-skipped-then-committed"),
  LOGGING_RECOVERER(
      new BootProject(Store.class, LoggingRecoverer.class), "failure-skipped-then-committed"),
  ASYNC_STORE(
      new BootProject(AsyncStore.class, DeadLetters.class), "auto-commit-with-async-processing"),
  STORE_IN_TASK(
      new BootProject(StoreInTask.class, DeadLetters.class), "auto-commit-with-async-processing"),
  ACK_IN_TASK(
      new BootProject(AckInTask.class, DeadLetters.class).ackMode("manual"),
      "auto-commit-with-async-processing"),
  STORE_WITH_DEAD_LETTERS(new BootProject(Store.class, DeadLetters.class)),
  ACK_IN_FINALLY(
      new BootProject(AckInFinally.class, StopOnFailure.class).ackMode("manual"),
      "failure-skipped-then-committed"),
  ACK_THEN_STORE(
      new BootProject(AckThenStore.class, StopOnFailure.class).ackMode("manual_immediate"),
      "commit-before-processing"),
  ACK_IN_TRANSACTION(
      new BootProject(AckInTransaction.class, StopOnFailure.class).ackMode("manual_immediate"),
      "commit-before-processing"),
  STORE_THEN_ACK(
      new BootProject(StoreThenAck.class, StopOnFailure.class).ackMode("manual_immediate")),
  FORWARD_WITHOUT_WAIT(
      new BootProject(Forward.class, DeadLetters.class).rejectingOutput(), "unchecked-send"),
  FORWARD_AND_WAIT(new BootProject(ForwardAndWait.class, DeadLetters.class).rejectingOutput()),
  MANUAL_MODE_WITHOUT_ACK(new BootProject(Store.class).ackMode("manual"), "ack-mode-mismatch"),
  ACK_WITHOUT_MANUAL_MODE(new BootProject(StoreThenAck.class), "ack-mode-mismatch"),
  ACK_IN_MANUAL_MODE(new BootProject(StoreThenAck.class).ackMode("manual")),
  MANUAL_MODE_WITH_AUTO_COMMIT(
      new BootProject(StoreThenAck.class).ackMode("manual").autoCommit(), "ack-mode-mismatch"),
  SECOND_RETRY_LISTENER(
      new BootProject(SendWithRetryTopic.class, SecondRetryListener.class),
      "retry-topic-consumed-twice"),
  RETRY_TOPIC(new BootProject(SendWithRetryTopic.class)),

  // TransactionProofTest
  SEND_AND_LOG(
      new BootProject(SendAndLog.class, DeadLettersAfterRollback.class).transactional(),
      "error-swallowed-in-transaction"),
  RECOVERY_IN_ERROR_HANDLER(
      new BootProject(SendAndStore.class, DeadLetters.class).transactional(),
      "error-swallowed-in-transaction"),
  RETRY_TOPIC_IN_TRANSACTION(
      new BootProject(SendWithRetryTopic.class).transactional(), "error-swallowed-in-transaction"),
  SEND_IN_SECOND_TRANSACTION(
      new BootProject(SendInSecondTransaction.class, DeadLettersAfterRollback.class)
          .transactional(),
      "foreign-producer-in-transaction",
      "application-level-resend"),
  PLAIN_TEMPLATE(
      new BootProject(SendAndStore.class, PlainTemplate.class).transactional(),
      "foreign-producer-in-transaction"),
  TWO_FACTORIES(
      new BootProject(SendOnSameThread.class, TwoFactories.class), "transaction-manager-mismatch"),
  RECOVERY_AFTER_ROLLBACK(
      new BootProject(SendAndStore.class, DeadLettersAfterRollback.class).transactional()),
  SEND_IN_TASK(new BootProject(SendInTask.class).transactional(), "send-outside-transaction"),
  SEND_ON_SAME_THREAD(new BootProject(SendOnSameThread.class).transactional()),
  SEND_AFTER_COMMIT(
      new BootProject(SendAfterCommit.class, DatabaseManager.class).transactional(),
      "transaction-not-completed"),
  TRANSACTION_AFTER_COMMIT(
      new BootProject(TransactionAfterCommit.class, DatabaseManager.class).transactional()),

  // WiringProofTest
  CONTAINER_WITHOUT_MANAGER(
      new BootProject(Forward.class, ContainerWithoutManager.class).transactional(),
      "send-outside-transaction"),
  CONTAINER_WITH_MANAGER(
      new BootProject(Forward.class, ContainerWithManager.class).transactional()),
  FACTORY_WITHOUT_PREFIX(
      new BootProject(FactoryWithoutPrefix.class).transactional(), "transactional-api-without-id"),
  FACTORY_WITH_PREFIX(
      new BootProject(SendInLocalTransaction.class, FactoryWithPrefix.class).transactional()),
  TEMPLATE_WITHOUT_PREFIX(
      new BootProject(SendInLocalTransaction.class), "transactional-api-without-id"),
  TEMPLATE_WITH_PREFIX(new BootProject(SendInLocalTransaction.class).transactional()),
  COMMON_ISOLATION_LEVEL(
      new BootProject(Store.class, StopOnFailure.class)
          .isolationLevelAs("spring.kafka.properties.isolation.level"),
      "ignored-guarantee-setting"),
  CONSUMER_ISOLATION_LEVEL(new BootProject(Store.class, StopOnFailure.class)),
  CONSUMERS_FROM_OWN_MAP(
      new BootProject(Store.class, StopOnFailure.class, ConsumersFromOwnMap.class),
      "ignored-guarantee-setting"),
  CONSUMERS_FROM_PROPERTIES(
      new BootProject(Store.class, StopOnFailure.class, ConsumersFromProperties.class)),
  JOB_WITHOUT_TRANSACTION(
      new BootProject(JobWithoutTransaction.class).transactional(), "send-outside-transaction"),
  JOB_CALLING_ITSELF(
      new BootProject(JobCallingItself.class).transactional(), "send-outside-transaction"),
  TRANSACTIONAL_JOB(new BootProject(TransactionalJob.class).transactional()),
  FULL_BATCH(slowBatches(BootProgram.FULL_BATCH_SIZE), "transaction-outlives-timeout"),
  SMALL_BATCHES(slowBatches(1)),

  // OutageProofTest
  OUTAGE_WITH_COMMIT_RECOVERED(impatient(CommitRecovered.class)),
  OUTAGE_WITH_RECOVERER(impatient(DeadLettersAfterRollback.class)),

  // VerdictProofTest
  EXACTLY_ONCE(
      new BootProject(ForwardInSteps.class, Steps.class).transactional(),
      ProvenVerdict.EXACTLY_ONCE),
  EFFECTIVELY_ONCE(
      new BootProject(PostWithKeyInSteps.class, Steps.class), ProvenVerdict.EFFECTIVELY_ONCE),
  AT_LEAST_ONCE(new BootProject(ForwardInSteps.class, Steps.class), ProvenVerdict.AT_LEAST_ONCE),
  AT_MOST_ONCE(
      new BootProject(AckThenForwardInSteps.class, Steps.class).ackMode("manual_immediate"),
      ProvenVerdict.AT_MOST_ONCE,
      "commit-before-processing"),
  NO_GUARANTEE(
      new BootProject(PostInTaskInSteps.class, SingleWorker.class, Steps.class),
      ProvenVerdict.NONE,
      "auto-commit-with-async-processing");

  static final int FULL_BATCH_SIZE = 20;

  private final BootProject project;
  private final Optional<ProvenVerdict> verdict;
  private final List<String> warnings;

  BootProgram(BootProject project, String... warnings) {
    this.project = project;
    this.verdict = Optional.empty();
    this.warnings = List.of(warnings);
  }

  BootProgram(BootProject project, ProvenVerdict verdict, String... warnings) {
    this.project = project;
    this.verdict = Optional.of(verdict);
    this.warnings = List.of(warnings);
  }

  /** Returns the only program that has this bean. */
  static BootProgram withBean(Class<?> bean) {
    List<BootProgram> programs =
        Stream.of(values()).filter(program -> program.project.beans().contains(bean)).toList();
    assertThat(programs).as("the programs with %s", bean).hasSize(1);
    return programs.get(0);
  }

  BootProject project() {
    return project;
  }

  Optional<ProvenVerdict> verdict() {
    return verdict;
  }

  List<String> warnings() {
    return warnings;
  }

  BootApplication start(Broker broker) {
    return new BootLauncher(this, broker).start();
  }

  BootApplication start(Broker broker, Gateway gateway) {
    return new BootLauncher(this, broker).start("gateway=" + gateway.address());
  }

  /** Starts the application with producers that reach the broker over its {@link Line}. */
  BootApplication startOverLine(Broker broker) {
    return new BootLauncher(this, broker)
        .start("spring.kafka.producer.bootstrap-servers=" + broker.line().bootstrapServers());
  }

  private static BootProject impatient(Class<?> processor) {
    return new BootProject(Forward.class, processor)
        .transactional()
        .with("spring.kafka.listener.auto-startup=false")
        .with("spring.kafka.producer.properties.max.block.ms=3000")
        .with("spring.kafka.producer.properties.transaction.timeout.ms=10000");
  }

  private static BootProject slowBatches(int size) {
    return new BootProject(ForwardSlowBatch.class)
        .transactional()
        .with("spring.kafka.listener.auto-startup=false")
        .with("spring.kafka.consumer.max-poll-records=" + size)
        .with("spring.kafka.producer.properties.transaction.timeout.ms=3000");
  }
}
