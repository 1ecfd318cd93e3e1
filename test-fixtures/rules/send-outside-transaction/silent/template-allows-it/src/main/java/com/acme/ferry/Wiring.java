package com.acme.ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

@Configuration
class Wiring {
  @Bean
  KafkaTemplate<String, String> template(ProducerFactory<String, String> factory) {
    var template = new KafkaTemplate<>(factory);
    template.setAllowNonTransactional(true);
    return template;
  }
}
