package example.library;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class Recovery {
  @Bean
  DefaultAfterRollbackProcessor<Object, Object> processor() {
    // expect: failure-skipped-then-committed
    return new DefaultAfterRollbackProcessor<>(
        (record, e) -> e.printStackTrace(), new FixedBackOff(1000, 3));
  }
}
