package shop;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

@Configuration
@Profile("eu")
public class Eu {
  @Bean
  Producer<String, String> eu() {
    Producer<String, String> p =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                "k:1",
                "transactional.id",
                "shop-" + System.getenv("POD_NAME")),
            new StringSerializer(),
            new StringSerializer());
    p.initTransactions();
    return p;
  }
}
