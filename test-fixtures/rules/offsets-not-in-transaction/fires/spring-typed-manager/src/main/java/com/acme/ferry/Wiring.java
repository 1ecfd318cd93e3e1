package com.acme.ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  @Bean
  KafkaTransactionManager<String, String> manager(ProducerFactory<String, String> producers) {
    var manager = new KafkaTransactionManager<>(producers);
    return manager;
  }
}
