package example.depot;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class Errors {
  @Bean
  AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<String, String> kafka) {
    return new DefaultAfterRollbackProcessor<>(
        (record, failure) -> kafka.send("parcels-dlt", String.valueOf(record.value())).join(),
        new FixedBackOff(0, 2),
        kafka,
        true);
  }
}
