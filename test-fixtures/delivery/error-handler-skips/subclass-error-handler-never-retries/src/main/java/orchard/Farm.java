package orchard;

import org.springframework.context.annotation.Bean;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@org.springframework.boot.autoconfigure.SpringBootApplication
public class Farm {
  @Bean
  DefaultErrorHandler handler() {
    return new Shrug(new FixedBackOff(0, 0));
  }
}
