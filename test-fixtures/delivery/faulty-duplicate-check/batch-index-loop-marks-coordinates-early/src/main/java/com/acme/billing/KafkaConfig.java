package com.acme.billing;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class KafkaConfig {

  public KafkaConfig() {
  }

  @Bean
  public CommonErrorHandler errorHandler() {
    DefaultErrorHandler handler = new DefaultErrorHandler(new FixedBackOff(1000L, 2));
    return handler;
  }
}
