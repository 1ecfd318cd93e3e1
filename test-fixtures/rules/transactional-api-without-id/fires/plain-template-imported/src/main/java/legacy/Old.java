package legacy;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

public class Old {
  @Bean
  ProducerFactory<String, String> producerFactory() {
    var factory =
        new DefaultKafkaProducerFactory<String, String>( // expect: transactional-api-without-id (error)
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    return factory;
  }

  @Bean
  KafkaTemplate<String, String> template(ProducerFactory<String, String> factory) {
    return new KafkaTemplate<>(factory);
  }
}
