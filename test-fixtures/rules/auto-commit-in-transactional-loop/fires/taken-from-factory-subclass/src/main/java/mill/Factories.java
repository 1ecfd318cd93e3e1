package mill;

import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

@Configuration
public class Factories {
  @Bean
  ConsumerFactory<String, String> grainConsumers() {
    return new GrainConsumers(
        Map.of(
            "isolation.level", "read_committed",
            "enable.auto.commit", true)); // expect: auto-commit-in-transactional-loop (error)
  }

  static class GrainConsumers extends DefaultKafkaConsumerFactory<String, String> {
    GrainConsumers(Map<String, Object> settings) {
      super(settings);
    }
  }
}
