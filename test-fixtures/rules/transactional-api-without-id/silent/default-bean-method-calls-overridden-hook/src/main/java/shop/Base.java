package shop;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

public interface Base {
  @Bean
  default ProducerFactory<String, String> producerFactory() {
    var factory =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    customize(factory);
    return factory;
  }

  default void customize(DefaultKafkaProducerFactory<String, String> factory) {}

  @Bean
  default KafkaTransactionManager<String, String> manager(ProducerFactory<String, String> factory) {
    return new KafkaTransactionManager<>(factory);
  }
}
