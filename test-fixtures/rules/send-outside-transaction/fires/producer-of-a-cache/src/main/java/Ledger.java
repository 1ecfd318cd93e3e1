import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Ledger {
  private final Map<String, Producer<String, String>> producers = new HashMap<>();

  void post(String entry) {
    producers.computeIfAbsent("main", key -> connect()).send(new ProducerRecord<>("ledger", entry)); // expect: send-outside-transaction (error)
  }

  private static Producer<String, String> connect() {
    Producer<String, String> created =
        new KafkaProducer<>(Map.of("transactional.id", "ledger-" + System.getenv("HOSTNAME")));
    created.initTransactions();
    return created;
  }

  public static void main(String[] args) {
    new Ledger().post(args[0]);
  }
}
