package example;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.web.client.RestTemplate;

public class Customs {
  private final RestTemplate http = new RestTemplate();

  public void clear(Consumer<String, String> consumer, Producer<String, String> producer) {
    while (true) {
      for (ConsumerRecord<String, String> crate : consumer.poll(Duration.ofSeconds(1))) {
        http.postForLocation("https://customs.example/declarations", crate.value());
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("cleared", crate.value()));
        producer.sendOffsetsToTransaction(
            Map.of(
                new TopicPartition(crate.topic(), crate.partition()),
                new OffsetAndMetadata(crate.offset() + 1)),
            consumer.groupMetadata());
        producer.commitTransaction();
      }
    }
  }
}
