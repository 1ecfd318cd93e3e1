package shop;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;

@Configuration
public class KafkaSetup {
  public KafkaTemplate<String, String> make() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "shop-" + System.getenv("HOSTNAME") + "-");
    DefaultKafkaProducerFactory<String, String> factory = new DefaultKafkaProducerFactory<>(config);
    KafkaTemplate<String, String> template = new KafkaTemplate<>(factory);
    return template;
  }
}
