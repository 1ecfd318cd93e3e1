import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.*;

public class Publisher implements AutoCloseable {
  private volatile Producer<String, String> producer;
  private int uses;

  private Producer<String, String> producer() {
    Producer<String, String> result = producer;
    if (result == null) {
      synchronized (this) {
        result = producer;
        if (result == null) {
          result = new KafkaProducer<>(new Properties(System.getProperties()));
          producer = result;
        }
      }
    }
    return result;
  }

  void publish(List<String> items) {
    Producer<String, String> current = producer();
    if (uses++ == 0) {
      current.initTransactions(); // expect: init-transactions-repeated (unproven)
    }
    current.beginTransaction(); // expect: transaction-not-completed (unproven)
    for (int index = 0; index < items.size(); index++) {
      current.send(new ProducerRecord<>("orders", items.get(index)));
    }
    current.commitTransaction();
  }

  @Override
  public void close() {
    if (producer != null) {
      producer.close();
    }
  }

  public static void main(String[] args) {
    try (Publisher publisher = new Publisher()) {
      for (String line : args) {
        try {
          publisher.publish(List.of(line));
        } catch (IllegalArgumentException e) {
          System.err.println("Skipped: " + line);
        }
      }
    }
  }
}
