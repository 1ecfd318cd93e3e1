package orchard;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

public class Sorter {
  public static void main(String[] args) throws Exception {
    try (KafkaProducer<String, String> writer = Clients.writer(); KafkaConsumer<String, String> reader = Clients.reader()) {
      writer.initTransactions();
      reader.subscribe(List.of("picks"));
      while (true) {
        ConsumerRecords<String, String> picks = reader.poll(Duration.ofSeconds(1));
        if (!picks.isEmpty()) {
          writer.beginTransaction();
        }
        for (ConsumerRecord<String, String> pick : picks) {
          Thread.sleep(400); // expect: transaction-outlives-timeout
          writer.send(new ProducerRecord<>("crates", pick.value()));
          writer.sendOffsetsToTransaction(Map.of(new TopicPartition(pick.topic(), pick.partition()), new OffsetAndMetadata(pick.offset() + 1)), reader.groupMetadata());
        }
        if (!picks.isEmpty()) {
          writer.commitTransaction();
        }
      }
    }
  }
}
