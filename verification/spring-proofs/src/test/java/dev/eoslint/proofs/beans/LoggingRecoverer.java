package dev.eoslint.proofs.beans;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class LoggingRecoverer {
  private static final Logger LOG = LoggerFactory.getLogger(LoggingRecoverer.class);

  @Bean
  CommonErrorHandler errorHandler() {
    return new DefaultErrorHandler(
        (failed, e) -> {
          LOG.warn("Processing failed", e);
        },
        new FixedBackOff(0L, 1L));
  }
}
