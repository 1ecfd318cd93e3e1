package com.acme.harbor;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  ProducerFactory<String, String> factory() {
    DefaultKafkaProducerFactory<String, String> factory =
        new DefaultKafkaProducerFactory<>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    factory.setTransactionIdPrefix("harbor-" + System.getenv("HOSTNAME") + "-");
    return factory;
  }
}
