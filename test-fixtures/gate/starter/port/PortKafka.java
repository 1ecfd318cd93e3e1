package port;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.DefaultKafkaProducerFactoryCustomizer;
import org.springframework.context.annotation.Bean;

@AutoConfiguration
public class PortKafka {
  @Bean
  public DefaultKafkaProducerFactoryCustomizer onePrefixForAll() {
    return factory -> factory.setTransactionIdPrefix("port-");
  }
}
