import java.util.Map;
import org.apache.kafka.clients.producer.*;

public final class Migration {
  private static final String HOST = System.getenv("HOSTNAME");

  public static void main(String[] args) {
    try (Producer<String, String> orders =
            new KafkaProducer<>(Map.of("transactional.id", "migration-" + HOST));
        Producer<String, String> audit =
            new KafkaProducer<>(Map.of("transactional.id", "migration-" + HOST))) { // expect: transactional-id-shared-in-process (error)
      orders.initTransactions();
      audit.initTransactions();
      orders.beginTransaction();
      orders.send(new ProducerRecord<>("orders", args[0]));
      orders.commitTransaction();
      audit.beginTransaction();
      audit.send(new ProducerRecord<>("audit", args[0]));
      audit.commitTransaction();
    }
  }
}
