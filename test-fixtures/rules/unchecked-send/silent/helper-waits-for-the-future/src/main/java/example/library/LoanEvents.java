package example.library;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** The wait is in another method than the send. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) throws ExecutionException, InterruptedException {
    confirm(producer.send(new ProducerRecord<>("loans-closed", id)));
  }

  private static void confirm(Future<RecordMetadata> sent)
      throws ExecutionException, InterruptedException {
    sent.get();
  }
}
