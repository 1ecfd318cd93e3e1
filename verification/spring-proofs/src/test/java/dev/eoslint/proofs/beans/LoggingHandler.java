package dev.eoslint.proofs.beans;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.CommonLoggingErrorHandler;

@Configuration
public class LoggingHandler {
  @Bean
  CommonErrorHandler errorHandler() {
    return new CommonLoggingErrorHandler();
  }
}
