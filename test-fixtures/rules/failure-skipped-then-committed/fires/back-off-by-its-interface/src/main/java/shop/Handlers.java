package shop;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Handlers {
  @Bean
  FixedBackOff noRetries() {
    return new FixedBackOff(0, 0);
  }
}
