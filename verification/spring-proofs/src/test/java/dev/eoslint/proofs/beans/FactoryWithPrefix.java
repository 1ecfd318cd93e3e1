package dev.eoslint.proofs.beans;

import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
public class FactoryWithPrefix {
  @Bean
  ProducerFactory<Object, Object> producers(KafkaProperties properties) {
    var factory =
        new DefaultKafkaProducerFactory<Object, Object>(properties.buildProducerProperties());
    factory.setTransactionIdPrefix(properties.getProducer().getTransactionIdPrefix());
    return factory;
  }
}
