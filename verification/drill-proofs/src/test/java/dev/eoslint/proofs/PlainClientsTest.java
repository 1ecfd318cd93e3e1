package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.drills.Drill;
import dev.eoslint.drills.DrillResult;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class PlainClientsTest extends DrillFixture {
  @ParameterizedTest
  @MethodSource("proofs")
  void drillShowsItsMistake(Proof proof) {
    proof.failsWithTheMistakeAndPassesWithout(Billing.Framework.PLAIN, broker);
  }

  @Test
  void everyPartitionIsRedelivered() {
    Drill drill = drill().outputTopic("invoices").sentinel("nobody", "ping");
    IntStream.rangeClosed(2, 10).forEach(number -> drill.record("c" + number, "order-" + number));

    DrillResult result =
        drill.application(correct(Billing.Framework.PLAIN, false)::start).redeliver();

    assertThat(result.output())
        .hasSize(20)
        .extracting(ConsumerRecord::partition)
        .containsOnly(0, 1, 2);
  }

  @Test
  void otherGroupsTopicsAndIdsAreLeftAlone(Broker shared) throws Exception {
    Topic refunds = shared.createTopic("refunds");
    var ofOtherGroup = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
    var ofOtherTopic = Map.of(new TopicPartition("refunds", 0), new OffsetAndMetadata(7));
    Map<String, Object> config = Map.of("bootstrap.servers", broker, "transactional.id", "audit");
    try (var other = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      other.initTransactions();
      other.beginTransaction();
      other.send(new ProducerRecord<>("refunds", "open")).get();
      admin.alterConsumerGroupOffsets("audit", ofOtherGroup).all().get();
      admin.alterConsumerGroupOffsets("billing", ofOtherTopic).all().get();

      new Examples(broker, correct(Billing.Framework.PLAIN, true), payments).fenceBeforeCommit();

      other.commitTransaction();
    }
    Until.holds("the other transaction is committed", () -> refunds.committed().contains("open"));
    assertThat(admin.listConsumerGroupOffsets("audit").partitionsToOffsetAndMetadata().get())
        .isEqualTo(ofOtherGroup);
    assertThat(shared.group("billing").offset(refunds)).isEqualTo(7);
  }
}
