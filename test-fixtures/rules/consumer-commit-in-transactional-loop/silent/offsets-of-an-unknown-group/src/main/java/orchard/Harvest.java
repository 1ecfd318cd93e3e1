package orchard;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

public class Harvest {
  private final KafkaProducer<String, String> writer = Clients.writer();
  private final KafkaConsumer<String, String> signals = Clients.reader();
  private final Consumer<String, String> data;
  private final Map<TopicPartition, OffsetAndMetadata> stored = new HashMap<>();

  public Harvest(Consumer<String, String> data) {
    this.data = data;
    writer.initTransactions();
    signals.subscribe(List.of("signals"));
  }

  public void stored(TopicPartition dataPartition, long next) {
    stored.put(dataPartition, new OffsetAndMetadata(next));
  }

  public void answerSignals() {
    for (ConsumerRecord<String, String> signal : signals.poll(Duration.ZERO)) {
      writer.beginTransaction();
      writer.send(new ProducerRecord<>("receipts", signal.key(), "flushed"));
      writer.sendOffsetsToTransaction(stored, new org.apache.kafka.clients.consumer.ConsumerGroupMetadata(System.getenv("DATA_GROUP")));
      writer.commitTransaction();
    }
    signals.commitSync();
  }
}
