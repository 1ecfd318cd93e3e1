package com.acme.ferry;

import org.springframework.boot.autoconfigure.kafka.DefaultKafkaProducerFactoryCustomizer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.stereotype.Component;

@Component
class Prefix implements DefaultKafkaProducerFactoryCustomizer {
  @Override
  public void customize(DefaultKafkaProducerFactory<?, ?> factory) {
    factory.setTransactionIdPrefix("ferry-"); // expect: hardcoded-transactional-id
  }
}
