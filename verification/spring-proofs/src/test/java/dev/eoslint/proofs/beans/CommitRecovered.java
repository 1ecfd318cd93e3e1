package dev.eoslint.proofs.beans;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class CommitRecovered {
  @Bean
  DefaultAfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<?, ?> template) {
    return new DefaultAfterRollbackProcessor<>(
        new DeadLetterPublishingRecoverer(template), new FixedBackOff(0L, 1L), template, true);
  }
}
