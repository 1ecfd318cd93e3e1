package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.drills.ChildProcess;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.MessageListener;

final class SpringListenerTest extends DrillFixture {
  @ParameterizedTest
  @MethodSource("proofs")
  void drillShowsItsMistake(Proof proof) {
    proof.failsWithTheMistakeAndPassesWithout(Billing.Framework.SPRING, broker);
  }

  @Test
  void runningContextIsDrilledAndRunsAfterward() {
    try (var context = SpringBilling.start(correct(Billing.Framework.SPRING, true), "billing-")) {
      var listeners = context.getBean(KafkaListenerEndpointRegistry.class);

      DrillResult result =
          drill()
              .record("alice", "order-2")
              .outputTopic("invoices")
              .transactionalIdPrefix("billing-")
              .runningApplication(listeners::stop, listeners::start)
              .acceptMemoryAcrossRestarts()
              .fenceBeforeCommit();

      assertThat(result.outputValues()).containsExactly("order-1", "order-2");
      assertThat(listeners.isRunning()).isTrue();
    }
  }

  @Test
  void killedTransactionalApplicationWritesEachOutputOnce() {
    payments.answerAfter(Duration.ofMillis(200));
    Drill drill = drill().outputTopic("invoices").transactionalIdPrefix("billing-");
    IntStream.rangeClosed(2, 20).forEach(number -> drill.record("c" + number, "order-" + number));
    String[] arguments = correct(Billing.Framework.SPRING, true).arguments();

    DrillResult result =
        drill
            .application(ChildProcess.java(Billing.class, arguments))
            .killMidBatch(() -> payments.charges().size());

    assertThat(result.outputValues()).hasSize(20).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fencedRecordIsLostUnlessItsContainerStops(boolean stops) {
    try (var context = SpringBilling.start(correct(Billing.Framework.SPRING, true), "billing-")) {
      var listeners = context.getBean(KafkaListenerEndpointRegistry.class);
      listeners
          .getListenerContainers()
          .forEach(
              container -> container.getContainerProperties().setStopContainerWhenFenced(stops));

      DrillResult result =
          drill()
              .sentinel("nobody", "ping")
              .outputTopic("invoices")
              .transactionalIdPrefix("billing-")
              .runningApplication(listeners::stop, listeners::start)
              .fenceWithoutRestart();

      assertThat(result.outputValues()).isEqualTo(stops ? List.of("order-1") : List.of());
    }
  }

  @Test
  void stoppedListenerIsRestartedAlthoughAnotherSharesItsGroup() {
    try (var context = SpringBilling.start(correct(Billing.Framework.SPRING, false), "")) {
      var listeners = context.getBean(KafkaListenerEndpointRegistry.class);
      for (var container : listeners.getListenerContainers()) {
        ((AbstractMessageListenerContainer<?, ?>) container)
            .setCommonErrorHandler(new CommonContainerStoppingErrorHandler());
      }
      var other = context.getBean(KafkaListenerContainerFactory.class).createContainer("invoices");
      other.getContainerProperties().setGroupId("billing");
      other.setupMessageListener((MessageListener<String, String>) invoice -> {});

      drill()
          .runningApplication(
              () -> {
                listeners.stop();
                other.stop();
              },
              () -> {
                other.start();
                listeners.start();
              })
          .outage(payments::goDown, payments::comeBack, payments::refusedCalls);
      other.stop();

      assertThat(payments.charges()).containsExactly("order-1");
    }
  }
}
