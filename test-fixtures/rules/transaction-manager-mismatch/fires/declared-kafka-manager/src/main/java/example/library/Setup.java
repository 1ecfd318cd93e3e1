package example.library;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Setup {
  @Bean
  KafkaTransactionManager<Object, Object> kafkaTransactionManager(
      ProducerFactory<Object, Object> producers) {
    return new KafkaTransactionManager<>(producers);
  }
}
