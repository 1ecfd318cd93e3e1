import java.util.List;
import java.util.Properties;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.*;

public class Publisher {
  private final Producer<String, String> producer;
  private boolean open;

  public Publisher(Properties settings) {
    producer = new KafkaProducer<>(settings);
    producer.initTransactions();
  }

  public void publish(List<String> batch) {
    if (!open) {
      producer.beginTransaction(); // expect: transaction-not-completed (unproven)
      open = true;
    }
    if (batch.isEmpty()) {
      return;
    }
    for (String item : batch) {
      producer.send(new ProducerRecord<>("orders", item));
    }
    producer.commitTransaction();
    open = false;
  }

  public static void main(String[] args) {
    Publisher publisher = new Publisher(new Properties(System.getProperties()));
    ExecutorService executor = Executors.newSingleThreadExecutor();
    executor.execute(() -> publisher.publish(List.of(args))); // expect: unchecked-send (info)
    executor.shutdown();
  }
}
