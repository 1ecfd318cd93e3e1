package shop;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class Old {
  Map<String, Object> settings() {
    Map<String, Object> m = new HashMap<>();
    m.put("bootstrap.servers", "k:1");
    m.put("transactional.id", "old");
    return m;
  }

  ProducerFactory<String, String> factory() {
    return new DefaultKafkaProducerFactory<>(settings());
  }

  KafkaTemplate<String, String> former() {
    return new KafkaTemplate<>(factory());
  }
}
