import java.util.*;
import org.springframework.context.annotation.*;
import org.springframework.kafka.core.*;

@Configuration
class LockConfig {
  @Bean
  ConsumerFactory<String, String> consumers() {
    Map<String, Object> settings = new HashMap<>(); // expect: pipeline-reads-uncommitted
    settings.put("group.id", "locks");
    return new DefaultKafkaConsumerFactory<>(settings);
  }

  @Bean
  ProducerFactory<String, String> producers() {
    var factory = new DefaultKafkaProducerFactory<String, String>(Map.of("acks", "all"));
    factory.setTransactionIdPrefix("locks-" + System.getenv("HOSTNAME") + "-");
    return factory;
  }
}
