import com.google.common.base.Suppliers;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;

public class Ledger {
  private final Supplier<String> id = Suppliers.memoize(() -> "ledger-" + System.getenv("HOSTNAME"));

  Producer<String, String> connect() {
    Producer<String, String> producer = new KafkaProducer<>(Map.of("transactional.id", id.get()));
    producer.initTransactions();
    return producer;
  }
}
