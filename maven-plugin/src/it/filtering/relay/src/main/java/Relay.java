import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;

class Relay {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.load(Relay.class.getResourceAsStream("/producer.properties"));
    try (var producer = new KafkaProducer<String, String>(settings)) {
      producer.initTransactions();
    }
  }
}
