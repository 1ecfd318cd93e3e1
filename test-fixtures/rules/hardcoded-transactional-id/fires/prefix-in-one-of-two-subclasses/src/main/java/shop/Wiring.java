package shop;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;

@Configuration
@Profile("eu")
public class Wiring extends Base {
  @Override
  public void customize(DefaultKafkaProducerFactory<String, String> factory) {
    factory.setTransactionIdPrefix("shop-" + System.getenv("POD_NAME") + "-");
  }
}
