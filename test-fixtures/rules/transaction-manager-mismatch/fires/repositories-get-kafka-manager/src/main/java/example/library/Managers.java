package example.library;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Managers {
  @Bean
  // expect: transaction-manager-mismatch
  KafkaTransactionManager<?, ?> transactionManager(ProducerFactory<?, ?> producers) {
    return new KafkaTransactionManager<>(producers);
  }
}
