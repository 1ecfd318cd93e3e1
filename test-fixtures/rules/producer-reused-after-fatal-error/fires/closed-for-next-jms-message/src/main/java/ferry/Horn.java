package ferry;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;

@ApplicationScoped
class Horn {
  private KafkaProducer<String, String> producer;

  @PostConstruct
  void connect() {
    producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                "kafka:9092",
                "transactional.id",
                "horn-" + System.getenv("HOSTNAME")));
    producer.initTransactions();
  }

  void sound() {
    try {
      // expect: producer-reused-after-fatal-error (error)
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("departures", "now"));
      producer.commitTransaction();
    } catch (ProducerFencedException e) {
      producer.close();
    } catch (KafkaException e) {
      producer.abortTransaction();
      throw e;
    }
  }
}
