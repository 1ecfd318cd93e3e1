package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Wiring {
  @Bean
  KafkaProducer<String, String> plain() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("transactional.id", "ferry-"); // expect: hardcoded-transactional-id
    return new KafkaProducer<>(config);
  }
}
