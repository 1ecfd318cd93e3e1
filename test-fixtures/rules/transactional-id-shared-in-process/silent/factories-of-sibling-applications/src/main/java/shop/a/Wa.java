package shop.a;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class Wa {
  @Bean
  ProducerFactory<String, String> a() {
    var factory =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    factory.setTransactionIdPrefix("shop-" + System.getenv("POD_NAME") + "-");
    return factory;
  }
}
