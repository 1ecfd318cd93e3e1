package example;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Garden {
  public static void main(String[] args) {
    KafkaConsumer<String, String> urgent =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                "kafka:9092",
                "group.id",
                "urgent",
                "enable.auto.commit",
                "false"));
    KafkaConsumer<String, String> ordinary =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                "kafka:9092",
                "group.id",
                "ordinary",
                "enable.auto.commit",
                "false"));
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"));
    urgent.subscribe(List.of("urgent"));
    ordinary.subscribe(List.of("ordinary"));
    while (true) {
      boolean busy = false;
      for (ConsumerRecord<String, String> bed : urgent.poll(Duration.ZERO)) {
        busy = true;
        pass(bed, producer);
      }
      urgent.commitSync();
      if (busy) {
        continue;
      }
      for (ConsumerRecord<String, String> bed : ordinary.poll(Duration.ofSeconds(1))) {
        pass(bed, producer);
      }
      ordinary.commitSync();
    }
  }

  static void pass(ConsumerRecord<String, String> bed, KafkaProducer<String, String> producer) {
    producer.send(new ProducerRecord<>("watered", bed.value()));
  }
}
