package example.library;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;

@Configuration
class Managers {
  @Bean
  KafkaTransactionManager<String, String> kafkaManager(ProducerFactory<String, String> factory) {
    return new KafkaTransactionManager<>(factory);
  }

  @Bean
  JpaTransactionManager transactionManager() {
    return new JpaTransactionManager();
  }
}
