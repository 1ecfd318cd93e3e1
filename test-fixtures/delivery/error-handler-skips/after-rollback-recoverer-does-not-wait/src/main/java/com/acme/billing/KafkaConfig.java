package com.acme.billing;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class KafkaConfig {

  public KafkaConfig() {
  }

  @Bean
  public AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> kafka) {
    ConsumerRecordRecoverer recoverer = (record, e) -> kafka.send("payments-dlt", String.valueOf(record.key()), String.valueOf(record.value()));
    return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(1000L, 2), kafka, true);
  }
}
