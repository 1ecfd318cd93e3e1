package ferry;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

class Relay {
  public static void main(String[] args) {
    String group = System.getenv("GROUP_ID");
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers", "kafka:9092",
                "group.id", group,
                "enable.auto.commit", "false",
                "isolation.level", "read_committed"));
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", "kafka:9092", "transactional.id", group + "-tx"));
    producer.initTransactions();
    consumer.subscribe(List.of("tickets"));
    while (true) {
      ConsumerRecords<String, String> tickets = consumer.poll(Duration.ofSeconds(1));
      producer.beginTransaction();
      for (ConsumerRecord<String, String> ticket : tickets) {
        producer.send(new ProducerRecord<>("seats", ticket.value()));
      }
      producer.sendOffsetsToTransaction(tickets.nextOffsets(), consumer.groupMetadata());
      producer.commitTransaction();
    }
  }
}
