package com.acme.ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  @Bean
  KafkaTransactionManager<Object, Object> manager(ProducerFactory<Object, Object> producers) {
    var manager = new KafkaTransactionManager<>(producers);
    manager.setTransactionIdPrefix("ferry-"); // expect: hardcoded-transactional-id
    return manager;
  }
}
