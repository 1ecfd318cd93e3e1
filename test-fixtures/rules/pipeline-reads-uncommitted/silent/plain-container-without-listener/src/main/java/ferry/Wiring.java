package ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.kafka.inbound.KafkaMessageDrivenChannelAdapter;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;

@Configuration
class Wiring {
  @Bean
  Object bookings(ConcurrentKafkaListenerContainerFactory<String, String> factory) {
    return new KafkaMessageDrivenChannelAdapter<>(factory.createContainer("bookings"));
  }
}
