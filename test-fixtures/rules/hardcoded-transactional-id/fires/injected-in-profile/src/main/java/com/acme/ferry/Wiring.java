package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  ProducerFactory<String, String> producers(@Value("${trips.prefix}") String prefix) {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    var factory = new DefaultKafkaProducerFactory<String, String>(config);
    factory.setTransactionIdPrefix(prefix);
    return factory;
  }
}
