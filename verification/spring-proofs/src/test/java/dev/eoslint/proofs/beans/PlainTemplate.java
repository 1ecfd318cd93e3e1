package dev.eoslint.proofs.beans;

import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;

@Configuration
public class PlainTemplate {
  @Bean
  KafkaTemplate<String, String> kafka(
      @Value("${spring.kafka.bootstrap-servers}") String servers,
      @Value("${spring.kafka.template.default-topic}") String topic) {
    KafkaTemplate<String, String> template =
        new KafkaTemplate<>(
            new DefaultKafkaProducerFactory<>(
                Map.of("bootstrap.servers", servers),
                new StringSerializer(),
                new StringSerializer()),
            true);
    template.setDefaultTopic(topic);
    return template;
  }
}
