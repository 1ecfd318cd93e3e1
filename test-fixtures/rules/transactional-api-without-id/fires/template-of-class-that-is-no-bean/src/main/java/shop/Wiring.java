package shop;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class Wiring {
  private ProducerFactory<String, String> make() {
    var factory =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    factory.setTransactionIdPrefix("shop-" + System.getenv("POD_NAME") + "-");
    return factory;
  }

  @Bean
  List<Pub> pubs() {
    return List.of(new Pub(new KafkaTemplate<>(make())));
  }
}
