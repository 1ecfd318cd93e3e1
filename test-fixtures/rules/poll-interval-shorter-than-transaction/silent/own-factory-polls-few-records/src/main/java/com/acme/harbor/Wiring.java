package com.acme.harbor;

import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  @Bean
  ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
      KafkaTransactionManager<String, String> transactions) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", "kafka:9092",
            "group.id", "harbor",
            "isolation.level", "read_committed",
            "max.poll.records", 10);
    ConcurrentKafkaListenerContainerFactory<String, String> factory =
        new ConcurrentKafkaListenerContainerFactory<>();
    factory.setConsumerFactory(
        new DefaultKafkaConsumerFactory<>(
            settings, new StringDeserializer(), new StringDeserializer()));
    factory.getContainerProperties().setKafkaAwareTransactionManager(transactions);
    return factory;
  }
}
