package com.acme.billing;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.ExponentialBackOffWithMaxRetries;

@Configuration
public class KafkaConfig {
  private static final Logger log = LoggerFactory.getLogger(KafkaConfig.class);

  public KafkaConfig() {
  }

  @Bean
  public CommonErrorHandler errorHandler() {
    var handler = new DefaultErrorHandler((record, e) -> log.error("Skipped {}", record.key(), e), new ExponentialBackOffWithMaxRetries(2));
    handler.addNotRetryableExceptions(IllegalArgumentException.class);
    return handler;
  }
}
