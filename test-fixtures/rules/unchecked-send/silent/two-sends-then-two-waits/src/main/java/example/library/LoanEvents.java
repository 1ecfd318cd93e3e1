package example.library;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Both sends are in flight at once, and each is confirmed. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) throws ExecutionException, InterruptedException {
    Future<RecordMetadata> loan = producer.send(new ProducerRecord<>("loans-closed", id));
    Future<RecordMetadata> shelf = producer.send(new ProducerRecord<>("to-shelve", id));
    loan.get();
    shelf.get();
  }
}
