package example.library;

import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.listener.ContainerProperties;

@Configuration
class Setup {
  Setup(ConcurrentKafkaListenerContainerFactory<?, ?> factory) {
    factory.getContainerProperties().setAckMode(ContainerProperties.AckMode.MANUAL);
  }
}
