package example.library;

import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** The callback hands its result to a future that is joined. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) {
    CompletableFuture<RecordMetadata> sent = new CompletableFuture<>();
    producer.send(
        new ProducerRecord<>("loans-closed", id),
        (metadata, exception) -> {
          if (exception == null) {
            sent.complete(metadata);
          } else {
            sent.completeExceptionally(exception);
          }
        });
    sent.join();
  }
}
