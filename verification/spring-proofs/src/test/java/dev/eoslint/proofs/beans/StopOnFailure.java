package dev.eoslint.proofs.beans;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;

@Configuration
public class StopOnFailure {
  @Bean
  CommonErrorHandler errorHandler() {
    return new CommonContainerStoppingErrorHandler();
  }
}
