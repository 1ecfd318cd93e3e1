package com.acme.ferry;

import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  @Primary
  ProducerFactory<Object, Object> producers(KafkaProperties boot) {
    var factory = new DefaultKafkaProducerFactory<>(boot.buildProducerProperties(null));
    factory.setTransactionIdPrefix(boot.getProducer().getTransactionIdPrefix());
    return factory;
  }

  @Bean
  ProducerFactory<String, String> plainProducers(KafkaProperties boot) {
    return new DefaultKafkaProducerFactory<>(boot.buildProducerProperties(null));
  }
}
