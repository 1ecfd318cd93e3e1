package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class Setup {
  private static final Logger LOG = LoggerFactory.getLogger(Setup.class);

  @Bean
  CommonErrorHandler errorHandler() {
    // expect: failure-skipped-then-committed
    return new DefaultErrorHandler(
        (failed, e) -> {
          LOG.warn("Processing failed", e);
        },
        new FixedBackOff(1000L, 3L));
  }
}
