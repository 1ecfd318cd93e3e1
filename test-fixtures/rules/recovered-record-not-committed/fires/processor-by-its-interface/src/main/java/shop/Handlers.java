package shop;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Handlers {
  @Bean
  DefaultAfterRollbackProcessor<String, String> p(KafkaTemplate<String, String> template) {
    return new DefaultAfterRollbackProcessor<>( // expect: recovered-record-not-committed (info)
        new DeadLetterPublishingRecoverer(template), new FixedBackOff(1000, 5));
  }
}
