package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.example.units.UnitOfWork;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  Producer<String, String> producer(ProducerFactory<String, String> factory) {
    return factory.createProducer();
  }

  @Bean
  UnitOfWork unitOfWork(Producer<String, String> producer) {
    return new UnitOfWork(producer);
  }
}
