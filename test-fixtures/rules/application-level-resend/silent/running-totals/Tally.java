import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Each snapshot includes the earlier records again, but no send is retried. */
class Tally {
  private final Map<String, String> latest = new HashMap<>();

  void run(Consumer<String, String> consumer, Producer<String, String> producer) {
    try (producer) {
      while (true) {
        for (ConsumerRecord<String, String> vote : consumer.poll(Duration.ofSeconds(1))) {
          producer.beginTransaction();
          latest.put(vote.key(), vote.value());
          producer.send(new ProducerRecord<>("tallies", String.join(",", latest.values())));
          producer.sendOffsetsToTransaction(
              Map.of(
                  new TopicPartition(vote.topic(), vote.partition()),
                  new OffsetAndMetadata(vote.offset() + 1)),
              consumer.groupMetadata());
          producer.commitTransaction();
        }
      }
    }
  }
}
