package ferry.wiring;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Wiring {
  @Bean
  KafkaProducer<String, String> quick() {
    return new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092", "acks", "1"));
  }
}
