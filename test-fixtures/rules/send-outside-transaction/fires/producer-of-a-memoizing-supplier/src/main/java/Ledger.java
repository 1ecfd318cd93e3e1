import com.google.common.base.Suppliers;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Ledger {
  private final Supplier<Producer<String, String>> producer = Suppliers.memoize(Ledger::connect);

  void post(String entry) {
    producer.get().send(new ProducerRecord<>("ledger", entry)); // expect: send-outside-transaction (error)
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
