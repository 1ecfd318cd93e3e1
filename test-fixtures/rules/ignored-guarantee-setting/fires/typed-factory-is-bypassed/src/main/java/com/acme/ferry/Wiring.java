package com.acme.ferry;

import java.util.HashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

@Configuration
class Wiring {
  @Bean
  ConsumerFactory<String, String> consumers() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed"); // expect: ignored-guarantee-setting
    return new DefaultKafkaConsumerFactory<>(config);
  }
}
