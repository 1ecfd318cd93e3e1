package ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.kafka.dsl.Kafka;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
class Wiring {
  @Bean
  Object bookings(
      ConsumerFactory<String, String> consumers, KafkaTransactionManager<String, String> manager) {
    var properties = new ContainerProperties("bookings");
    properties.setKafkaAwareTransactionManager(manager);
    return Kafka.messageDrivenChannelAdapter(consumers, properties);
  }
}
