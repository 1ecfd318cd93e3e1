package example.depot;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Errors {
  @Bean
  public DefaultErrorHandler errorHandler() {
    DefaultErrorHandler handler = new DefaultErrorHandler(new FixedBackOff(1000, 3));
    handler.setBackOffFunction((record, failure) -> new FixedBackOff(0, 0));
    return handler;
  }
}
