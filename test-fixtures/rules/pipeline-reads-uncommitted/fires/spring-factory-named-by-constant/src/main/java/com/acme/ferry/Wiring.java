package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  static final String TRIPS = "trip" + "Containers";

  @Bean
  ConsumerFactory<String, String> consumers() {
    Map<String, Object> config = new HashMap<>(); // expect: pipeline-reads-uncommitted
    config.put("bootstrap.servers", "kafka:9092");
    config.put("auto.offset.reset", "earliest");
    return new DefaultKafkaConsumerFactory<>(config);
  }

  @Bean
  ConsumerFactory<String, Long> counters() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed");
    return new DefaultKafkaConsumerFactory<>(config);
  }

  @Bean(TRIPS)
  ConcurrentKafkaListenerContainerFactory<String, String> containers(
      ConsumerFactory<String, String> source, KafkaTransactionManager<?, ?> manager) {
    var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
    factory.setConsumerFactory(source);
    factory.getContainerProperties().setKafkaAwareTransactionManager(manager);
    return factory;
  }
}
