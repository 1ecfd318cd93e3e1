package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  ProducerFactory<String, String> producers() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    var factory = new DefaultKafkaProducerFactory<String, String>(config); // expect: transactional-api-without-id (error)
    return factory;
  }

  @Bean
  KafkaTemplate<String, String> template(ProducerFactory<String, String> factory) {
    var template = new KafkaTemplate<>(factory);
    return template;
  }
}
