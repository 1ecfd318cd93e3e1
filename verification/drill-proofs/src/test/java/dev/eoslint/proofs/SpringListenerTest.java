package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.drills.ChildProcess;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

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
}
