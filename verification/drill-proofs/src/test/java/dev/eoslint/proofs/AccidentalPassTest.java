package dev.eoslint.proofs;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.drills.Application;
import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import dev.eoslint.drills.InconclusiveDrillError;
import dev.eoslint.proofs.Billing.Framework;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/** A drill that a faulty application could pass by luck fails it, or says what it left out. */
final class AccidentalPassTest extends DrillFixture {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "each instance gets its record on another worker, billing-0, billing-1, billing-1, billing-0",
    "only the idle workers share their id, billing-a, billing-0, billing-b, billing-0"
  })
  void secondInstanceSeesTheIdsOfIdleWorkers(
      String situation, String busy, String idle, String otherBusy, String otherIdle) {
    Drill drill = rollingUpdate(workers(busy, idle)).acceptIdlePartitions();

    assertThatThrownBy(() -> drill.secondInstance(workers(otherBusy, otherIdle)), "%s", situation)
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith("Both instances use the transactional id 'billing-0'");
  }

  @Test
  void secondInstanceAcceptsOwnIdsAndGivesEachPartitionWork() throws Exception {
    // An id that an earlier run has left on the broker belongs to neither instance.
    initialize("billing-b-idle");
    long before = endOfOrders();

    DrillResult result =
        rollingUpdate(workers("billing-a", "billing-a-idle"))
            .sentinel("nobody", "ping")
            .secondInstance(workers("billing-b", "billing-b-idle"));

    assertThat(result.caveats()).isEmpty();
    assertThat(payments.charges()).containsExactly("order-1", "order-2");
    assertThat(endOfOrders() - before)
        .as("two records, and a sentinel on three partitions for each instance")
        .isGreaterThanOrEqualTo(2 + 2 * 3);
  }

  @Test
  void redeliveryToARunningApplicationSaysWhatWasNotRestarted() {
    try (var context = SpringBilling.start(correct(Framework.SPRING, false), "")) {
      var listeners = context.getBean(KafkaListenerEndpointRegistry.class);

      Drill drill = drill().runningApplication(listeners::stop, listeners::start);

      assertThatThrownBy(drill::redeliver)
          .isInstanceOf(InconclusiveDrillError.class)
          .hasMessageContaining("acceptMemoryAcrossRestarts()");
      DrillResult result = drill.acceptMemoryAcrossRestarts().redeliver();

      assertThat(result.caveats())
          .singleElement()
          .asString()
          .contains("Only the consumers are restarted", "in memory", "use application()");
      assertThat(result.toString()).contains(result.caveats());
    }
  }

  private long endOfOrders() throws Exception {
    Map<TopicPartition, OffsetSpec> partitions =
        IntStream.range(0, 3)
            .boxed()
            .collect(
                toMap(each -> new TopicPartition("orders", each), each -> OffsetSpec.latest()));
    return admin.listOffsets(partitions).all().get().values().stream()
        .mapToLong(end -> end.offset())
        .sum();
  }

  private Drill rollingUpdate(Application first) {
    return drill().record("bob", "order-2").transactionalIdPrefix("billing-").application(first);
  }

  /** Returns an instance with two workers, of which one never gets a record. */
  private Application workers(String busy, String idle) {
    return () -> {
      initialize(idle);
      return new PlainBilling(correct(Framework.PLAIN, true), busy);
    };
  }

  private void initialize(String id) {
    Map<String, Object> config = Map.of("bootstrap.servers", broker, "transactional.id", id);
    try (var idle = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      idle.initTransactions();
    }
  }
}
