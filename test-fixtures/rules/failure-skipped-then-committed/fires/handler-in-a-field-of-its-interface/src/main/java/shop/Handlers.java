package shop;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Handlers {
  @Bean
  DefaultErrorHandler handler() {
    return new DefaultErrorHandler( // expect: failure-skipped-then-committed
        (record, failure) -> System.err.println("Dropped " + record), new FixedBackOff(1000, 5));
  }
}
