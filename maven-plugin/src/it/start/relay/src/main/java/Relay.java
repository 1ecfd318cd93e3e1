import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;

class Relay {
  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put("transactional.id", "relay-1");
    try (var producer = new KafkaProducer<String, String>(settings)) {
      producer.initTransactions();
    }
  }
}
