package mill;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.stereotype.Component;

@Component
public class Grinder implements Runnable {
  private final ConsumerFactory<String, String> consumers;
  private final ProducerFactory<String, String> producers;

  public Grinder(ConsumerFactory<String, String> consumers, ProducerFactory<String, String> producers) {
    this.consumers = consumers;
    this.producers = producers;
  }

  @Override
  public void run() {
    try (Consumer<String, String> consumer = consumers.createConsumer("mill", null); // expect: auto-commit-in-transactional-loop (error)
        Producer<String, String> producer = producers.createProducer()) {
      consumer.subscribe(List.of("grain"));
      while (true) {
        for (ConsumerRecord<String, String> sack : consumer.poll(Duration.ofSeconds(1))) {
          producer.beginTransaction();
          producer.send(new ProducerRecord<>("flour", sack.value()));
          producer.sendOffsetsToTransaction(
              Map.of(new TopicPartition(sack.topic(), sack.partition()), new OffsetAndMetadata(sack.offset() + 1)),
              consumer.groupMetadata());
          producer.commitTransaction();
        }
      }
    }
  }
}
