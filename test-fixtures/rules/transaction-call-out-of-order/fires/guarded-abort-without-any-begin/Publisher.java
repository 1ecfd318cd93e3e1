import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.*;

public class Publisher {
  private final Producer<String, String> producer;
  private final AtomicBoolean active = new AtomicBoolean();

  public Publisher(Properties settings) {
    producer = new KafkaProducer<>(settings);
    producer.initTransactions();
  }

  public void cancel() {
    if (active.getAndSet(false)) {
      producer.abortTransaction(); // expect: transaction-call-out-of-order (unproven)
    }
  }

  public static void main(String[] args) {
    new Publisher(new Properties(System.getProperties())).cancel();
  }
}
