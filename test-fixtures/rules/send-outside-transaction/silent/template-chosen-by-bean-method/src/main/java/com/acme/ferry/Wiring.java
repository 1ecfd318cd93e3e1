package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  ProducerFactory<String, String> producers() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    var factory = new DefaultKafkaProducerFactory<String, String>(config);
    factory.setTransactionIdPrefix("ferry-" + System.getenv("HOSTNAME"));
    return factory;
  }

  @Bean
  ProducerFactory<String, String> plainProducers() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    var factory = new DefaultKafkaProducerFactory<String, String>(config);
    return factory;
  }

  @Bean
  @Primary
  KafkaTemplate<String, String> template() {
    return new KafkaTemplate<>(producers());
  }

  @Bean
  KafkaTemplate<String, String> plain() {
    return new KafkaTemplate<>(plainProducers());
  }

  @Bean
  Timetable timetable() {
    return new Timetable(plain());
  }
}
