package ferry;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.retrytopic.RetryTopicConfiguration;
import org.springframework.kafka.retrytopic.RetryTopicConfigurationBuilder;

@Configuration
class Wiring {
  @Bean
  RetryTopicConfiguration retries(KafkaTemplate<String, String> kafka) {
    return RetryTopicConfigurationBuilder.newInstance()
        .dltHandlerMethod("desk", "failed")
        .create(kafka);
  }
}
