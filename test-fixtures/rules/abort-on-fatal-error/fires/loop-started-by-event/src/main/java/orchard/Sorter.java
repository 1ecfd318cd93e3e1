package orchard;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Component;

@Component
public class Sorter {
  private final KafkaProducer<String, String> writer = Clients.writer();
  private final KafkaConsumer<String, String> reader = Clients.reader();

  @Async
  @EventListener(ApplicationReadyEvent.class)
  public void sort() {
    try {
      reader.subscribe(List.of("picks"));
      writer.initTransactions();
      while (true) {
        for (ConsumerRecord<String, String> pick : reader.poll(Duration.ofSeconds(1))) {
          writer.beginTransaction();
          writer.send(new ProducerRecord<>("crates", pick.value()));
          writer.sendOffsetsToTransaction(Map.of(new TopicPartition(pick.topic(), pick.partition()), new OffsetAndMetadata(pick.offset() + 1)), reader.groupMetadata());
          writer.commitTransaction();
        }
      }
    } catch (Exception failure) {
      writer.abortTransaction(); // expect: abort-on-fatal-error
    }
  }
}
