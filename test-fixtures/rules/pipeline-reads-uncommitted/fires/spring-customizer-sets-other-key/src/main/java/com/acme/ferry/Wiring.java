package com.acme.ferry;

import java.util.Map;
import org.springframework.boot.autoconfigure.kafka.DefaultKafkaConsumerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Wiring {
  @Bean
  DefaultKafkaConsumerFactoryCustomizer smallPolls() {
    return factory -> factory.updateConfigs(Map.of("max.poll.records", 10));
  }
}
