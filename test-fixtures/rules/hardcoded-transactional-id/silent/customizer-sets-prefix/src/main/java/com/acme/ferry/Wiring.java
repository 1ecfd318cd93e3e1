package com.acme.ferry;

import org.springframework.boot.autoconfigure.kafka.DefaultKafkaProducerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Wiring {
  @Bean
  DefaultKafkaProducerFactoryCustomizer prefixPerPod() {
    return factory -> factory.setTransactionIdPrefix("ferry-" + System.getenv("HOSTNAME"));
  }
}
