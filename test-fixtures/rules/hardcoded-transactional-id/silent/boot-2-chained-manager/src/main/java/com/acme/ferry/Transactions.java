package com.acme.ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.transaction.ChainedKafkaTransactionManager;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;

@Configuration
class Transactions {
  @Bean
  ChainedKafkaTransactionManager<Object, Object> chained(
      JpaTransactionManager database, KafkaTransactionManager<?, ?> kafka) {
    return new ChainedKafkaTransactionManager<>(database, kafka);
  }
}
