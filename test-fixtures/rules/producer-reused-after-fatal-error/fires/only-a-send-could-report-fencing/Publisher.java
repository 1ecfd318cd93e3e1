import java.util.Properties;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.errors.ProducerFencedException;

public class Publisher {
  public static void main(String[] args) {
    try (Producer<String, String> producer = new KafkaProducer<>(new Properties(System.getProperties()))) {
      producer.initTransactions();
      producer.beginTransaction();
      try {
        producer.send(new ProducerRecord<>("orders", args[0]));
      } catch (ProducerFencedException e) {
        System.err.println("Fenced");
      }
      producer.commitTransaction(); // expect: producer-reused-after-fatal-error (unproven)
    }
  }
}
