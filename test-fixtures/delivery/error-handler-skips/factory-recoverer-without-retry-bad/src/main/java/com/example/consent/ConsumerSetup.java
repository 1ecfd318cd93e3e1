package com.example.consent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class ConsumerSetup {
  private static final Logger LOG = LoggerFactory.getLogger(ConsumerSetup.class);
  private static final long INTERVAL_MS = 1_000L;
  private static final long RETRIES = 0L;

  @Bean
  ConcurrentKafkaListenerContainerFactory<Object, Object> consentFactory(ConsumerFactory<Object, Object> consumers, ConsumerRecordRecoverer recoverer) {
    var factory = new ConcurrentKafkaListenerContainerFactory<Object, Object>();
    factory.setConsumerFactory(consumers);
    factory.setConcurrency(2);
    factory.setCommonErrorHandler(new DefaultErrorHandler(recoverer, new FixedBackOff(INTERVAL_MS, RETRIES)));
    return factory;
  }

  @Bean
  ConsumerRecordRecoverer recoverer() {
    return (failed, cause) -> LOG.error("Giving up on {}-{}@{}", failed.topic(), failed.partition(), failed.offset(), cause);
  }
}
