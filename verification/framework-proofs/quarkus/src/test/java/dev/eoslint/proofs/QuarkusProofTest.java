package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Both samples run in one Quarkus process, each with channels and topics of its own. */
final class QuarkusProofTest {

  private static final List<String> INPUTS =
      List.of("bookings", "arrivals", "departures", "delays", "routes");
  private static final List<String> OUTPUTS = List.of("tickets", "announcements", "stops");
  private static final String DEAD_LETTERS = "dead-letter-topic-fixed-delays";

  /** Many intervals of the periodic commit. */
  private static final Duration COMMITS = Duration.ofSeconds(2);

  private static final Map<String, Topic> TOPICS = new HashMap<>();

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(QuarkusProofTest::start, QuarkusProofTest::stop);

  private static ChildBroker broker;
  private static ChildJvm quarkus;

  private static void start() {
    broker = ChildBroker.start();
    List<String> arguments = new ArrayList<>();
    arguments.add("-Dkafka.bootstrap.servers=" + broker.bootstrapServers());
    arguments.add("-DHOSTNAME=pod-0");
    for (String sample : List.of("wrong-", "fixed-")) {
      OUTPUTS.forEach(channel -> create(sample + channel));
      for (String channel : INPUTS) {
        create(sample + channel);
        arguments.add("-Dmp.messaging.incoming.%s.group.id=%1$s".formatted(sample + channel));
      }
      topic(sample + "bookings").writeAndAbort("aborted");
      topic(sample + "bookings").write("first", "flaky", "last");
      topic(sample + "arrivals").write("first", "slow", "last");
      topic(sample + "departures").write("first", "slow", "last");
      topic(sample + "routes").write("first", "slow");
      topic(sample + "delays").write("soon", "5");
    }
    create(DEAD_LETTERS);
    arguments.addAll(List.of("-jar", "target/quarkus-app/quarkus-run.jar"));
    quarkus = ChildJvm.start(arguments);
    quarkus.awaitLine("overlap:");
  }

  private static void stop() {
    if (quarkus != null) {
      quarkus.close();
    }
    broker.close();
  }

  @Test
  void onlyTheWrongSampleBreaksRules(@TempDir Path wrong, @TempDir Path fixed) {
    assertThat(sample("wrong", wrong).brokenRules())
        .containsExactlyInAnyOrder(
            "acks-not-all",
            "auto-commit-with-async-processing",
            "auto-commit-with-async-processing",
            "commit-before-processing",
            "failure-skipped-then-committed",
            "failure-skipped-then-committed",
            "not-checked",
            "offsets-not-in-transaction",
            "pipeline-reads-uncommitted");
    assertThat(sample("fixed", fixed).brokenRules()).isEmpty();
  }

  @Test
  @Tag("slow")
  void clientsHaveTheAssumedDefaults() {
    assertThat(quarkus.output().lines())
        .contains(
            "wrong-announcements acks=1",
            "wrong-announcements enable.idempotence=false",
            "wrong-tickets acks=all",
            "wrong-tickets enable.idempotence=true",
            "wrong-tickets transactional.id=ferry-wrong-tickets",
            "wrong-bookings enable.auto.commit=false",
            "wrong-departures enable.auto.commit=true",
            "fixed-tickets transactional.id=tickets-pod-0")
        .noneMatch(line -> line.startsWith("wrong-bookings isolation.level"));
  }

  @Test
  @Tag("slow")
  void overlappingTransactionIsRefused() {
    assertThat(quarkus.awaitLine("overlap:")).isEqualTo("overlap: refused");
  }

  @Test
  @Tag("slow")
  void onlyATransactionWithTheMessageReadsAnAbortedRecordAgain() {
    awaitValue("wrong-tickets", "last");
    awaitValue("fixed-tickets", "last");

    assertThat(topic("wrong-tickets").committed()).containsExactly("aborted", "first", "last");
    assertThat(topic("fixed-tickets").committed()).containsExactly("first", "flaky", "last");
  }

  @Test
  @Tag("slow")
  void latestCommitsPastAnUnfinishedRecordAndThrottledDoesNot() {
    awaitOffset("wrong-arrivals", 3);
    awaitValue("fixed-announcements", "arrives last");

    assertThat(values("wrong-announcements")).doesNotContain("arrives slow");
    assertThat(settledOffset("fixed-arrivals")).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void autoCommitCommitsRecordsThatWaitInTheQueue() {
    awaitOffset("wrong-departures", 3);

    assertThat(values("wrong-announcements")).doesNotContain("departs slow", "departs last");
    assertThat(settledOffset("fixed-departures")).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void streamOfPayloadsIsAcknowledgedBeforeProcessing() {
    awaitOffset("wrong-routes", 2);

    assertThat(values("wrong-stops")).doesNotContain("slow");
    assertThat(settledOffset("fixed-routes")).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void ignoreSkipsAFailedRecordAndTheDeadLetterQueueKeepsIt() {
    awaitOffset("wrong-delays", 2);
    awaitOffset("fixed-delays", 2);

    assertThat(values("wrong-announcements"))
        .filteredOn(value -> value.startsWith("delay"))
        .containsExactly("delay 5");
    assertThat(values(DEAD_LETTERS)).containsExactly("soon");
  }

  private static Sample sample(String name, Path folder) {
    String sources = "src/main/java/dev/eoslint/proofs/quarkus/" + name;
    return new Sample(folder)
        .withCopy("pom.xml", "pom.xml")
        .withCopy(sources, sources)
        .withCopy(
            "src/main/resources/" + name + ".properties",
            "src/main/resources/application.properties");
  }

  private static void create(String name) {
    TOPICS.put(name, broker.createTopic(name));
  }

  private static Topic topic(String name) {
    return Objects.requireNonNull(TOPICS.get(name), name);
  }

  private static List<String> values(String topic) {
    return topic(topic).values(IsolationLevel.READ_COMMITTED);
  }

  private static void awaitValue(String topic, String value) {
    Until.holds(value + " in " + topic, () -> values(topic).contains(value));
  }

  private static void awaitOffset(String channel, long offset) {
    Until.holds(channel + " at offset " + offset, () -> offset(channel) >= offset);
  }

  /** Returns the offset after the first record is committed and more commits have had time. */
  private static long settledOffset(String channel) {
    awaitOffset(channel, 1);
    Until.passed(COMMITS);
    return offset(channel);
  }

  private static long offset(String channel) {
    return broker.group(channel).offset(topic(channel));
  }
}
