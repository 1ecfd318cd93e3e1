package com.example.ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Managers {
  @Bean
  KafkaTransactionManager<Object, Object> manager(ProducerFactory<Object, Object> producers) {
    KafkaTransactionManager<Object, Object> manager = new KafkaTransactionManager<>(producers);
    manager.setTransactionSynchronization(KafkaTransactionManager.SYNCHRONIZATION_ALWAYS);
    return manager;
  }
}
