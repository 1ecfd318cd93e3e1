package example.library;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A failure and a timeout both reach the caller. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) throws ExecutionException, InterruptedException, TimeoutException {
    producer.send(new ProducerRecord<>("loans-closed", id)).get(30, TimeUnit.SECONDS);
  }
}
