package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.ReceiverOptions;

/** What eoslint says of two Reactor Kafka applications, and what they do on a broker. */
class ReactorKafkaProofTest {

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(ReactorKafkaProofTest::startBroker, ReactorKafkaProofTest::stopBroker);

  private static ChildBroker broker;

  private final AtomicBoolean failed = new AtomicBoolean();
  private final AtomicBoolean holding = new AtomicBoolean();

  private static void startBroker() {
    broker = ChildBroker.start();
  }

  private static void stopBroker() {
    broker.close();
  }

  @Test
  void reportsTheWrongApplication(@TempDir Path folder) {
    assertThat(
            new Sample(folder)
                .withPackageOf(dev.eoslint.proofs.reactor.wrong.Relays.class)
                .brokenRules())
        .containsExactlyInAnyOrder(
            "abort-without-rewind",
            "auto-commit-with-async-processing",
            "commit-before-processing",
            "hardcoded-transactional-id",
            "pipeline-reads-uncommitted");
  }

  @Test
  void acceptsTheFixedApplication(@TempDir Path folder) {
    assertThat(
            new Sample(folder)
                .withPackageOf(dev.eoslint.proofs.reactor.fixed.Relays.class)
                .brokenRules())
        .isEmpty();
  }

  @Test
  void optionsOverwriteAutoCommitAndAreImmutable() {
    ReceiverOptions<String, String> options =
        ReceiverOptions.create(Map.of("enable.auto.commit", "true"));
    ReceiverOptions<String, String> changed =
        options.consumerProperty("enable.auto.commit", "true");

    assertThat(options.consumerProperties())
        .containsExactly(Map.entry("enable.auto.commit", "false"));
    assertThat(changed.consumerProperties())
        .containsExactly(Map.entry("enable.auto.commit", "true"));
  }

  @Test
  @Tag("slow")
  void flatMapCommitsPastAnUnfinishedRecordUnlessCommitsAreDeferred() {
    Relay wrong = Relay.create("wrong-concurrent", "holds", "last");
    Relay fixed = Relay.create("fixed-concurrent", "first", "holds", "last");

    wrong.runUntil(wrong().concurrent(), () -> wrong.offset() == 2);
    fixed.runUntil(fixed().concurrent(), () -> fixed.offset() >= 1 && fixed.output().end() == 2);

    assertThat(wrong.output().committed()).containsExactly("last");
    assertThat(fixed.offset()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void autoAckDoesNotWaitForAsynchronousWork() {
    Relay wrong = Relay.create("wrong-ordered", "holds");
    Relay fixed = Relay.create("fixed-ordered", "first", "holds");

    wrong.runUntil(wrong().ordered(), () -> wrong.offset() == 1);
    holding.set(false);
    fixed.runUntil(fixed().ordered(), () -> holding.get() && fixed.offset() >= 1);

    assertThat(wrong.output().committed()).isEmpty();
    assertThat(fixed.offset()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void anAbortedPollIsLostUnlessTheChainResubscribes() {
    Relay wrong = afterAbortedRecord("wrong-transactional");
    Relay fixed = afterAbortedRecord("fixed-transactional");

    wrong.runUntil(wrong().transactional(), () -> wrong.offset() == wrong.input().end());
    failed.set(false);
    fixed.runUntil(fixed().transactional(), () -> fixed.offset() == fixed.input().end());

    assertThat(wrong.output().committed()).containsExactly("aborted", "first", "last");
    assertThat(fixed.output().committed()).containsExactly("first", "fails", "last");
  }

  private static Relay afterAbortedRecord(String name) {
    Relay relay = Relay.create(name);
    relay.input().writeAndAbort("aborted");
    // The abort marker is written asynchronously, and has to precede the other records.
    Until.holds("the abort marker is written", () -> relay.input().end() == 2);
    assertThat(relay.input().committed()).isEmpty();
    relay.input().write("first", "fails", "last");
    return relay;
  }

  private record Relay(Topic input, Topic output, Group group) {

    static Relay create(String name, String... values) {
      Relay relay =
          new Relay(
              broker.createTopic(name + "-in"),
              broker.createTopic(name + "-out"),
              broker.group(name));
      relay.input().write(values);
      return relay;
    }

    long offset() {
      return group.offset(input);
    }

    /** A receiver commits what is acknowledged before it leaves its group. */
    void runUntil(Disposable running, BooleanSupplier condition) {
      try {
        Until.holds(group.name() + " has done its work", condition);
      } finally {
        running.dispose();
      }
      Until.holds(group.name() + " has stopped", () -> group.members() == 0);
    }
  }

  private Mono<String> service(String value) {
    if (value.equals("holds")) {
      holding.set(true);
      return Mono.never();
    }
    return value.equals("fails") && !failed.getAndSet(true)
        ? Mono.error(new IllegalStateException("The service is down"))
        : Mono.just(value);
  }

  private dev.eoslint.proofs.reactor.wrong.Relays wrong() {
    return new dev.eoslint.proofs.reactor.wrong.Relays(broker.bootstrapServers(), this::service);
  }

  private dev.eoslint.proofs.reactor.fixed.Relays fixed() {
    return new dev.eoslint.proofs.reactor.fixed.Relays(broker.bootstrapServers(), this::service);
  }
}
