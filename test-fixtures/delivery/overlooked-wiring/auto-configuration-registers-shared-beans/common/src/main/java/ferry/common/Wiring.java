package ferry.common;

import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class Wiring {
  @Bean
  ProducerFactory<String, String> quick() {
    return new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "kafka:9092", "acks", "1"));
  }
}
