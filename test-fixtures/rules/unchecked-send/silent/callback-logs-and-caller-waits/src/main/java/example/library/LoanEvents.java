package example.library;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** A callback that only logs does no harm if the future is waited for too. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) throws ExecutionException, InterruptedException {
    Future<RecordMetadata> sent =
        producer.send(
            new ProducerRecord<>("loans-closed", id),
            (metadata, exception) -> {
              if (exception != null) {
                System.err.println("Not published: " + id);
              }
            });
    sent.get();
  }
}
