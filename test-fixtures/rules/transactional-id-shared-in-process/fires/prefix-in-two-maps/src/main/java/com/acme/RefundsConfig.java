package com.acme;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class RefundsConfig {
  @Bean
  ProducerFactory<String, String> refundsFactory() {
    Map<String, Object> props = new HashMap<>();
    props.put("bootstrap.servers", "kafka:9092");
    // expect: transactional-id-shared-in-process (error)
    props.put("transactional.id", "orders-");
    DefaultKafkaProducerFactory<String, String> factory = new DefaultKafkaProducerFactory<>(props);
    return factory;
  }
}
