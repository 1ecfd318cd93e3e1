package shop;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Handlers {
  @Bean
  FixedBackOff endless() {
    return new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS);
  }
}
