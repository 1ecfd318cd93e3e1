package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.cloudstream.wrong.Reception;
import dev.eoslint.proofs.cloudstream.wrong.TicketApplication;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.ProducerFactory;
import reactor.core.publisher.Flux;

final class CloudStreamProofTest {
  private static final Class<?> FIXED =
      dev.eoslint.proofs.cloudstream.fixed.TicketApplication.class;
  private static final String STREAM = "spring.cloud.stream.";
  private static final String BUILD =
      """
      <project>
        <artifactId>desk</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.springframework.cloud</groupId>
            <artifactId>spring-cloud-stream-binder-kafka</artifactId>
            <version>4.3.0</version>
          </dependency>
        </dependencies>
      </project>
      """;

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(CloudStreamProofTest::startBroker, CloudStreamProofTest::stopBroker);

  private static ChildBroker broker;

  private static void startBroker() {
    broker = ChildBroker.start();
  }

  private static void stopBroker() {
    broker.close();
  }

  @Test
  void wrongSampleIsReported(@TempDir Path folder) {
    assertThat(sample(folder, TicketApplication.class, "wrong").brokenRules())
        .containsExactlyInAnyOrder(
            "unchecked-send",
            "unchecked-send",
            "unchecked-send",
            "acks-not-all",
            "not-checked",
            "ignored-guarantee-setting",
            "ignored-guarantee-setting",
            "ignored-guarantee-setting");
  }

  @Test
  void fixedSampleIsClean(@TempDir Path folder) {
    assertThat(sample(folder, FIXED, "fixed").brokenRules()).isEmpty();
  }

  @Test
  @Tag("slow")
  void misplacedSettingsLeaveTheDefaultsAndARejectedSendSucceeds() {
    try (BinderRun run = new BinderRun(broker, "defaults", "wrong")) {
      run.start(TicketApplication.class);

      run.bean(Reception.class).open(BinderRun.OVERSIZED);

      assertThat(run.producers)
          .isNotEmpty()
          .noneMatch(ProducerFactory::transactionCapable)
          .allSatisfy(factory ->
              assertThat(factory.getConfigurationProperties()).containsEntry("acks", "1"));
      assertThat(run.consumers)
          .singleElement()
          .satisfies(factory ->
              assertThat(factory.getConfigurationProperties())
                  .containsEntry("enable.auto.commit", false)
                  .containsEntry("isolation.level", "read_uncommitted")
                  .containsEntry("auto.offset.reset", "latest")
                  .hasEntrySatisfying(
                      "group.id", id -> assertThat(id).asString().startsWith("anonymous.")));
      run.producers.forEach(ProducerFactory::reset);
      assertThat(run.intake.end()).isZero();
    }
  }

  @Test
  @Tag("slow")
  void syncSendThrowsAndAFailedRecordIsTriedThreeTimesAndSkipped() {
    try (BinderRun run = new BinderRun(broker, "plain", "wrong")) {
      run.properties.put(STREAM + "bindings.assign-in-0.group", run.desk.name());
      run.properties.put(STREAM + "kafka.default.producer.sync", true);
      writeTickets(run.tickets);
      run.start(TicketApplication.class);

      Until.holds(
          "all tickets are committed", () -> run.desk.offset(run.tickets) == run.tickets.end());

      assertThat(run.journal.committed())
          .containsExactly("aborted", "broken", "broken", "broken", "next");
      assertThat(run.assigned.committed()).containsExactly("assigned aborted", "assigned next");
      assertThatThrownBy(() -> run.bean(Reception.class).open(BinderRun.OVERSIZED))
          .hasRootCauseInstanceOf(RecordTooLargeException.class);
    }
  }

  @Test
  @Tag("slow")
  void transactionalBinderRollsBackTheSendsOfAFailedRecord() {
    try (BinderRun run = new BinderRun(broker, "transactional", "fixed")) {
      writeTickets(run.tickets);
      run.start(FIXED);

      Until.holds(
          "all tickets are committed", () -> run.desk.offset(run.tickets) == run.tickets.end());

      assertThat(run.journal.committed()).containsExactly("next");
      assertThat(run.assigned.committed()).containsExactly("assigned next");
      assertThat(run.parked.values(IsolationLevel.READ_COMMITTED)).containsExactly("broken");
      assertThatThrownBy(() ->
              run.bean(dev.eoslint.proofs.cloudstream.fixed.Reception.class)
                  .open(BinderRun.OVERSIZED))
          .hasRootCauseInstanceOf(RecordTooLargeException.class);
    }
  }

  @Test
  @Tag("slow")
  void transactionalBinderIgnoresTheAcksOfBindingsAndFailsOnItsDefault() {
    try (BinderRun run = new BinderRun(broker, "conflict", "fixed")) {
      run.properties.remove(STREAM + "kafka.binder.required-acks");
      run.properties.put(STREAM + "kafka.default.producer.configuration.acks", "all");

      assertThatThrownBy(() -> run.start(FIXED)).isInstanceOf(RuntimeException.class);

      assertThatThrownBy(run.producers.get(0)::createProducer)
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("acks");
    }
  }

  @Test
  @Tag("slow")
  void reactiveFunctionCommitsAFailedRecordWithoutADeadLetter() {
    try (BinderRun run = new BinderRun(broker, "reactive", "fixed")) {
      run.properties.remove(STREAM + "kafka.binder.transaction.transaction-id-prefix");
      run.tickets.write("broken");
      run.start(ReactiveDesk.class);

      Until.holds("the ticket is committed", () -> run.desk.offset(run.tickets) == 1);

      assertThat(run.assigned.end()).isZero();
      assertThat(run.parked.end()).isZero();
    }
  }

  /**
   * The abort marker is written after the abort returns. As the last offset, nobody would commit
   * it.
   */
  private static void writeTickets(Topic tickets) {
    tickets.writeAndAbort("aborted");
    Until.holds("the abort marker is written", () -> tickets.stableEnd() == 2);
    tickets.write("broken", "next");
  }

  private static Sample sample(Path folder, Class<?> application, String name) {
    return new Sample(folder)
        .withPackageOf(application)
        .withCopy(
            "src/test/resources/" + name + ".properties",
            "src/main/resources/application.properties")
        .withFile("pom.xml", BUILD);
  }

  @EnableAutoConfiguration
  static class ReactiveDesk {
    @Bean
    Function<Flux<String>, Flux<String>> assign() {
      return tickets -> tickets.concatMap(ticket -> Flux.error(new IllegalStateException(ticket)));
    }
  }
}
