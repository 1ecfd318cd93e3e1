package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** The metrics in the tables of {@code docs/monitoring.md} exist, and count what the page says. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MonitoringTest {

  private static final Pattern ROW =
      Pattern.compile("\\| `(?<mbean>[^`]+)` \\| `(?<attribute>[^`]+)` \\| .+ \\|");
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONGER_THAN_THE_TEST = Duration.ofMinutes(10);

  // Each picks one row of the page, which gives the full names.
  private static final String ABORT_TIME = "txn-abort";
  private static final String COMMIT_TIME = "txn-commit";
  private static final String OFFSETS_TIME = "txn-send-offsets";
  private static final String CONSUMER_LAG = "records-lag";
  private static final String STABLE_OFFSET_LAG = "LastStableOffset";
  private static final String LATE_PARTITIONS = "LateTransactions";
  private static final String FENCED_ERRORS = "FENCED";
  private static final String EPOCH_ERRORS = "EPOCH";
  private static final String STATE_ERRORS = "TXN_STATE";

  @AutoClose private MonitoredBroker broker;
  @AutoClose private Admin admin;
  private List<Metric> documented;

  /** Its name is also the client id, group and transactional id of the running test. */
  private Topic topic;

  @BeforeAll
  void readPageAndStartBroker() throws IOException {
    documented =
        Files.readAllLines(Repository.monitoringPage()).stream()
            .filter(line -> line.startsWith("|") && line.contains(":type="))
            .map(MonitoringTest::metricIn)
            .toList();
    broker = MonitoredBroker.start();
    admin =
        Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, broker.bootstrapServers()));
  }

  @BeforeEach
  void createTopic(TestInfo test) {
    topic = new Topic(broker.bootstrapServers(), test.getTestMethod().orElseThrow().getName());
    Results.of(admin.createTopics(List.of(new NewTopic(topic.name(), 1, (short) 1))).all());
    Until.holds("the partition has a leader", () -> topic.end() == 0);
  }

  @Test
  void thePageNamesOnlyMetricsThatAreProvenHere() {
    assertThat(
            List.of(
                ABORT_TIME,
                COMMIT_TIME,
                OFFSETS_TIME,
                CONSUMER_LAG,
                STABLE_OFFSET_LAG,
                LATE_PARTITIONS,
                FENCED_ERRORS,
                EPOCH_ERRORS,
                STATE_ERRORS))
        .map(this::metric)
        .containsExactlyInAnyOrderElementsOf(documented);
  }

  @Test
  void eachCallMovesItsOwnTotal() {
    try (Producer<String, String> producer = inTransaction(LONGER_THAN_THE_TEST);
        Consumer<String, String> consumer = consumer()) {
      send(producer, "r1");
      assertThat(onClient(ABORT_TIME)).hasValue(0);
      producer.abortTransaction();
      double abortTime = onClient(ABORT_TIME).orElseThrow();
      assertThat(abortTime).isPositive();

      producer.beginTransaction();
      assertThat(onClient(OFFSETS_TIME)).hasValue(0);
      producer.sendOffsetsToTransaction(
          Map.of(topic.partition(), new OffsetAndMetadata(1)), consumer.groupMetadata());
      assertThat(onClient(OFFSETS_TIME).orElseThrow()).isPositive();

      assertThat(onClient(COMMIT_TIME)).hasValue(0);
      producer.commitTransaction();
      assertThat(onClient(COMMIT_TIME).orElseThrow()).isPositive();
      assertThat(onClient(ABORT_TIME)).hasValue(abortTime);
    }
  }

  @Test
  void anOpenTransactionShowsAsLagOnTheBrokerButNotOnTheBlockedConsumer() {
    topic.write("r1");
    try (Producer<String, String> producer = inTransaction(LONGER_THAN_THE_TEST);
        Consumer<String, String> consumer = consumer()) {
      assertThat(onBroker(STABLE_OFFSET_LAG)).hasValue(0);
      send(producer, "r2");
      topic.write("r3");
      pollOneRecord(consumer);
      assertThat(onBroker(STABLE_OFFSET_LAG)).hasValue(2);
      assertThat(onClient(CONSUMER_LAG)).hasValue(0);

      producer.commitTransaction();
      awaitOnBroker(STABLE_OFFSET_LAG, 0);
      pollOneRecord(consumer);
      assertThat(onClient(CONSUMER_LAG).orElseThrow()).isPositive();
      Until.holds(
          "the consumer has caught up",
          () -> consumer.poll(POLL).isEmpty() && onClient(CONSUMER_LAG).orElseThrow() == 0);
    }
  }

  @Test
  void aFenceShowsOnlyAsAnErrorOfTheNextRequest() {
    double errors = onBroker(FENCED_ERRORS).orElse(0);
    try (Producer<String, String> producer = inTransaction(LONGER_THAN_THE_TEST)) {
      send(producer, "r1");
      Results.of(admin.fenceProducers(List.of(topic.name())).all());
      assertThat(topic.committed()).isEmpty();
      assertThat(onBroker(FENCED_ERRORS).orElse(0)).isEqualTo(errors);

      assertThatThrownBy(producer::abortTransaction).isInstanceOf(ProducerFencedException.class);
      awaitOnBroker(FENCED_ERRORS, errors + 1);
      assertThat(onClient(ABORT_TIME)).hasValue(0);
    }
  }

  @Test
  void aTimeoutShowsOnlyAsAnErrorOfTheNextSend() {
    double errors = onBroker(EPOCH_ERRORS).orElse(0);
    try (Producer<String, String> producer = inTransaction(SHORT_TIMEOUT)) {
      send(producer, "r1");
      awaitAbortByCoordinator();
      assertThat(onBroker(EPOCH_ERRORS).orElse(0)).isEqualTo(errors);

      assertThatThrownBy(() -> send(producer, "r2"))
          .isInstanceOf(InvalidProducerEpochException.class);
      awaitOnBroker(EPOCH_ERRORS, errors + 1);
      assertThat(onClient(ABORT_TIME)).hasValue(0);
    }
  }

  @Test
  void aCommitAfterATimeoutHasItsOwnErrorAndAddsNoCommitTime() {
    double errors = onBroker(STATE_ERRORS).orElse(0);
    try (Producer<String, String> producer = inTransaction(SHORT_TIMEOUT)) {
      send(producer, "r1");
      awaitAbortByCoordinator();
      assertThat(onBroker(STATE_ERRORS).orElse(0)).isEqualTo(errors);

      assertThatThrownBy(producer::commitTransaction).isInstanceOf(InvalidTxnStateException.class);
      awaitOnBroker(STATE_ERRORS, errors + 1);
      assertThat(onClient(COMMIT_TIME)).hasValue(0);
    }
  }

  @Test
  void aPartitionIsLateByTheTimestampOfTheLastRecord() {
    try (Producer<String, String> producer = inTransaction(LONGER_THAN_THE_TEST)) {
      sendBackdated(producer, Duration.ofMinutes(16));
      assertThat(onBroker(LATE_PARTITIONS)).hasValue(0);
      sendBackdated(producer, Duration.ofMinutes(21));
      assertThat(onBroker(LATE_PARTITIONS)).hasValue(1);

      producer.commitTransaction();
      awaitOnBroker(LATE_PARTITIONS, 0);
    }
  }

  @Test
  void anAbortOnThePartitionEndsTheLagButLosesWhatALiveProducerCommits() {
    try (Producer<String, String> producer = inTransaction(LONGER_THAN_THE_TEST)) {
      send(producer, "r1");
      assertThat(onBroker(STABLE_OFFSET_LAG)).hasValue(1);
      abortOn(topic.partition());
      awaitOnBroker(STABLE_OFFSET_LAG, 0);

      producer.commitTransaction();
      Until.holds("both markers follow the record", () -> topic.end() == 3);
      assertThat(topic.committed()).isEmpty();
    }
  }

  private void awaitAbortByCoordinator() {
    String id = topic.name();
    Until.holds(
        "the coordinator has aborted " + id,
        () ->
            Results.of(admin.describeTransactions(List.of(id)).description(id)).state()
                == TransactionState.COMPLETE_ABORT);
  }

  /** Makes the calls of {@code kafka-transactions.sh abort}. */
  private void abortOn(TopicPartition partition) {
    ProducerState open =
        Results.of(admin.describeProducers(List.of(partition)).partitionResult(partition))
            .activeProducers()
            .get(0);
    AbortTransactionSpec abort =
        new AbortTransactionSpec(
            partition,
            open.producerId(),
            (short) open.producerEpoch(),
            open.coordinatorEpoch().orElse(0));
    Results.of(admin.abortTransaction(abort).all());
  }

  private static Metric metricIn(String line) {
    Matcher row = ROW.matcher(line);
    assertThat(row.matches()).as("one MBean and one attribute in %s", line).isTrue();
    return new Metric(row.group("mbean"), row.group("attribute"));
  }

  private Metric metric(String keyword) {
    List<Metric> rows =
        documented.stream()
            .filter(row -> row.mbean().contains(keyword) || row.attribute().contains(keyword))
            .toList();
    assertThat(rows).as("the page's rows with %s", keyword).hasSize(1);
    return rows.get(0);
  }

  private OptionalDouble onClient(String keyword) {
    return metric(keyword).where("client-id", topic.name()).read();
  }

  private OptionalDouble onBroker(String keyword) {
    return broker.read(metric(keyword).where("topic", topic.name()));
  }

  private void awaitOnBroker(String keyword, double value) {
    Until.holds(
        metric(keyword) + " is " + value, () -> onBroker(keyword).equals(OptionalDouble.of(value)));
  }

  private Producer<String, String> inTransaction(Duration timeout) {
    Map<String, Object> config =
        Map.of(
            ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, broker.bootstrapServers(),
            ProducerConfig.CLIENT_ID_CONFIG, topic.name(),
            ProducerConfig.TRANSACTIONAL_ID_CONFIG, topic.name(),
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Math.toIntExact(timeout.toMillis()));
    Producer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
    return producer;
  }

  private void send(Producer<String, String> producer, String value) {
    Results.of(producer.send(new ProducerRecord<>(topic.name(), value)));
  }

  private void sendBackdated(Producer<String, String> producer, Duration age) {
    long timestamp = Instant.now().minus(age).toEpochMilli();
    Results.of(producer.send(new ProducerRecord<>(topic.name(), 0, timestamp, "old", "old")));
  }

  private Consumer<String, String> consumer() {
    Map<String, Object> config =
        Map.of(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
            broker.bootstrapServers(),
            ConsumerConfig.CLIENT_ID_CONFIG,
            topic.name(),
            ConsumerConfig.GROUP_ID_CONFIG,
            topic.name(),
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed",
            ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
            1);
    Consumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.assign(List.of(topic.partition()));
    consumer.seek(topic.partition(), 0);
    return consumer;
  }

  private static void pollOneRecord(Consumer<String, String> consumer) {
    Until.holds("a record arrives", () -> !consumer.poll(POLL).isEmpty());
  }
}
