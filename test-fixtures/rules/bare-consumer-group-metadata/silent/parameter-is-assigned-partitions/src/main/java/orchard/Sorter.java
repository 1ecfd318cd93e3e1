package orchard;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

public class Sorter {
  public static void sort(KafkaProducer<String, String> writer, KafkaConsumer<String, String> reader) {
    writer.initTransactions();
    reader.assign(java.util.List.of(new TopicPartition("picks", 0)));
    while (true) {
      for (ConsumerRecord<String, String> pick : reader.poll(Duration.ofSeconds(1))) {
        writer.beginTransaction();
        writer.send(new ProducerRecord<>("crates", pick.value()));
        writer.sendOffsetsToTransaction(Map.of(new TopicPartition(pick.topic(), pick.partition()), new OffsetAndMetadata(pick.offset() + 1)), new ConsumerGroupMetadata("sorters"));
        writer.commitTransaction();
      }
    }
  }
}
