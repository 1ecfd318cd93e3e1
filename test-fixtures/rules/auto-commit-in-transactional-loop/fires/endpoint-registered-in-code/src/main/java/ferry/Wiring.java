package ferry;

import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListenerConfigurer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistrar;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;

@Configuration
class Wiring implements KafkaListenerConfigurer {
  public void configureKafkaListeners(KafkaListenerEndpointRegistrar r) {
    var e = new MethodKafkaListenerEndpoint<String, String>();
    e.setTopics("bookings");
    r.registerEndpoint(e);
  }
}
