package orchard;

import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;

public class Outlet {
  private final KafkaProducer<String, String> writer = Clients.writer();

  public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets) {
    writer.sendOffsetsToTransaction(offsets, Names.GROUP); // expect: send-offsets-overload-removed
  }
}
