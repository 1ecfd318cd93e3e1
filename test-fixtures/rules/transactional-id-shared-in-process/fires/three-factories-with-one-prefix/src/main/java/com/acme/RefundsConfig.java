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
    DefaultKafkaProducerFactory<String, String> factory = new DefaultKafkaProducerFactory<>(props);
    // expect: transactional-id-shared-in-process (error)
    factory.setTransactionIdPrefix("orders-");
    return factory;
  }
}
