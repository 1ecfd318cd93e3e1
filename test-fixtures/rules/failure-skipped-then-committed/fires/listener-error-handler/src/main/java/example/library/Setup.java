package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;

@Configuration
class Setup {
  private static final Logger LOG = LoggerFactory.getLogger(Setup.class);

  @Bean
  KafkaListenerErrorHandler logFailure() {
    // expect: failure-skipped-then-committed
    return (message, e) -> {
      LOG.warn("Processing failed", e);
      return null;
    };
  }
}
