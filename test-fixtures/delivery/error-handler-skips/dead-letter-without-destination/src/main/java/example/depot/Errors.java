package example.depot;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
public class Errors {
  @Bean
  public DefaultErrorHandler errorHandler(KafkaTemplate<Object, Object> kafka) {
    DeadLetterPublishingRecoverer recoverer = new DeadLetterPublishingRecoverer(kafka, (record, failure) -> record.key() == null ? null : new org.apache.kafka.common.TopicPartition("dead", -1));
    return new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
  }
}
