package example.library;

import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Setup {
  @Bean
  ProducerFactory<String, String> lending() {
    return producers("lending-");
  }

  @Bean
  KafkaTransactionManager<String, String> lendingManager() {
    return new KafkaTransactionManager<>(lending());
  }

  @Bean
  ProducerFactory<String, String> billing() {
    return producers("billing-");
  }

  @Bean
  KafkaTransactionManager<String, String> billingManager() {
    return new KafkaTransactionManager<>(billing());
  }

  @Bean
  KafkaTemplate<String, String> kafka() {
    return new KafkaTemplate<>(lending());
  }

  private static ProducerFactory<String, String> producers(String prefix) {
    var factory =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", System.getenv("KAFKA_SERVERS")));
    factory.setTransactionIdPrefix(prefix + System.getenv("POD_NAME"));
    return factory;
  }
}
