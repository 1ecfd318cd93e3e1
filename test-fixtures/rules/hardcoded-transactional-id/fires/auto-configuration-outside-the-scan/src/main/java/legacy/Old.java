package legacy;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@AutoConfiguration
public class Old {
  @Bean
  ProducerFactory<String, String> old() {
    var factory =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    factory.setTransactionIdPrefix("old-"); // expect: hardcoded-transactional-id
    return factory;
  }
}
