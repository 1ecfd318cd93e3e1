package example.depot;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class Errors {
  @Bean
  CommonErrorHandler errorHandler(KafkaTemplate<String, String> kafka) {
    return new DefaultErrorHandler(
        (record, failure) -> kafka.send("parcels-dlt", String.valueOf(record.value())),
        new FixedBackOff(0, 2));
  }
}
