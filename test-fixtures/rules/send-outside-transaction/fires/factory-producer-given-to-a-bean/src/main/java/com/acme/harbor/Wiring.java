package com.acme.harbor;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  BerthLog berthLog(ProducerFactory<String, String> factory) {
    return new BerthLog(factory.createProducer());
  }
}
