package shop;

import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;

@Configuration
public class Wiring extends Base {
  @Override
  public void customize(DefaultKafkaProducerFactory<String, String> factory) {}
}
