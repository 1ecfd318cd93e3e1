package shop;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Templates {
  final Map<String, Holder> m = new HashMap<>();

  static class Holder {
    KafkaTemplate<String, String> template;
  }

  KafkaTemplate<String, String> of(String k) {
    Holder holder = m.get(k);
    if (holder.template != null) {
      return holder.template;
    }
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "shop-" + System.getenv("HOSTNAME") + "-");
    DefaultKafkaProducerFactory<String, String> factory = new DefaultKafkaProducerFactory<>(config);
    KafkaTemplate<String, String> template = new KafkaTemplate<>(factory);
    holder.template = template;
    return template;
  }
}
