package orchard;

import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.ProducerFactory;

@org.springframework.boot.autoconfigure.SpringBootApplication
public class Farm {
  @Bean
  Stamper stamper(ProducerFactory<String, String> producers) {
    return new Stamper(producers);
  }
}
