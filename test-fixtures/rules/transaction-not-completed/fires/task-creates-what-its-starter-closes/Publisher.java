import java.util.Properties;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.*;

public class Publisher implements AutoCloseable {
  private Producer<String, String> producer;

  void publish(String item) {
    if (producer == null) {
      producer = new KafkaProducer<>(new Properties(System.getProperties()));
      producer.initTransactions();
    }
    producer.beginTransaction(); // expect: transaction-not-completed (unproven)
    producer.send(new ProducerRecord<>("orders", item));
    producer.commitTransaction();
  }

  @Override
  public void close() {
    if (producer != null) {
      producer.close();
    }
  }

  public static void main(String[] args) throws Exception {
    ExecutorService executor = Executors.newSingleThreadExecutor();
    try (Publisher publisher = new Publisher()) {
      executor.submit(() -> publisher.publish(args[0])).get();
    } finally {
      executor.shutdown();
    }
  }
}
