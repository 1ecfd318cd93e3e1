package dev.eoslint.proofs.beans;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;

@Configuration
public class TwoFactories {
  @Bean
  ProducerFactory<String, String> first(
      @Value("${spring.kafka.bootstrap-servers}") String servers,
      @Value("${POD_NAME}") String pod) {
    return producers(servers, "first-" + pod);
  }

  @Bean
  ProducerFactory<String, String> second(
      @Value("${spring.kafka.bootstrap-servers}") String servers,
      @Value("${POD_NAME}") String pod) {
    return producers(servers, "second-" + pod);
  }

  @Bean
  KafkaTransactionManager<String, String> manager(
      @Qualifier("first") ProducerFactory<String, String> first) {
    return new KafkaTransactionManager<>(first);
  }

  @Bean
  KafkaTemplate<String, String> kafka(
      @Qualifier("second") ProducerFactory<String, String> second,
      @Value("${spring.kafka.template.default-topic}") String topic) {
    KafkaTemplate<String, String> template = new KafkaTemplate<>(second);
    template.setDefaultTopic(topic);
    return template;
  }

  private static ProducerFactory<String, String> producers(String servers, String prefix) {
    DefaultKafkaProducerFactory<String, String> factory =
        new DefaultKafkaProducerFactory<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    factory.setTransactionIdPrefix(prefix);
    return factory;
  }
}
