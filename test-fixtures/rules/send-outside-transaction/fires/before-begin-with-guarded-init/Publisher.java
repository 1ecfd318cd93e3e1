import java.util.Properties;
import org.apache.kafka.clients.producer.*;

public class Publisher {
  private final Producer<String, String> producer;
  private int uses;

  public Publisher(Properties settings) {
    settings.put("transactional.id", "orders-" + System.getenv("POD_NAME"));
    producer = new KafkaProducer<>(settings);
  }

  public void publish(String item) {
    if (uses++ == 0) {
      producer.initTransactions();
    }
    producer.send(new ProducerRecord<>("audit", "started")); // expect: send-outside-transaction (error)
    producer.beginTransaction(); // expect: init-transactions-missing (unproven)
    producer.send(new ProducerRecord<>("orders", item));
    producer.commitTransaction();
  }

  public static void main(String[] args) {
    Publisher publisher = new Publisher(new Properties(System.getProperties()));
    try {
      publisher.publish(args[0]);
    } finally {
      publisher.producer.close();
    }
  }
}
