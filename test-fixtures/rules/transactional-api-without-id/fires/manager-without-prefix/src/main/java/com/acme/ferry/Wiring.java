package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  @Bean
  ProducerFactory<String, String> producers() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    var factory = new DefaultKafkaProducerFactory<String, String>(config);
    return factory;
  }

  @Bean
  KafkaTransactionManager<String, String> manager(ProducerFactory<String, String> producers) {
    var manager = new KafkaTransactionManager<>(producers); // expect: transactional-api-without-id (error)
    return manager;
  }
}
