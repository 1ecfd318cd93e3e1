package dev.eoslint.proofs.beans;

import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

@Configuration
public class ConsumersFromOwnMap {
  @Bean
  ConsumerFactory<Object, Object> consumers(
      @Value("${spring.kafka.bootstrap-servers}") String servers) {
    return new DefaultKafkaConsumerFactory<>(
        Map.of(
            "bootstrap.servers",
            servers,
            "auto.offset.reset",
            "earliest",
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class));
  }
}
