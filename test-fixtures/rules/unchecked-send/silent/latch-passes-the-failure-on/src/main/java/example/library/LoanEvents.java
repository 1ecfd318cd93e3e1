package example.library;

import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The caller waits for the callback and throws what it has seen. */
final class LoanEvents {

  private final KafkaProducer<String, String> producer;

  LoanEvents(String servers) {
    Properties config = new Properties();
    config.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  void closed(String id) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    AtomicReference<Exception> failure = new AtomicReference<>();
    producer.send(
        new ProducerRecord<>("loans-closed", id),
        (metadata, exception) -> {
          failure.set(exception);
          done.countDown();
        });
    done.await();
    if (failure.get() != null) {
      throw new IllegalStateException("Not published: " + id, failure.get());
    }
  }
}
