package shop;

import java.util.HashMap;
import java.util.Map;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

public class Old {
  Map<String, Object> settings() {
    Map<String, Object> m = new HashMap<>();
    m.put("bootstrap.servers", "k:1");
    m.put("transactional.id", "old"); // expect: hardcoded-transactional-id
    return m;
  }

  ProducerFactory<String, String> factory() {
    return new DefaultKafkaProducerFactory<>(settings());
  }

  static KafkaTemplate<String, String> former() {
    return new KafkaTemplate<>(factory());
  }
}
