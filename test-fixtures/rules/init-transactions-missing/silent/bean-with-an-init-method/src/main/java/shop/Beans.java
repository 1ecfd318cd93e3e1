package shop;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
public class Beans {
  @Bean(initMethod = "initTransactions")
  KafkaProducer<String, String> producer() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("transactional.id", "shop-" + System.getenv("HOSTNAME"));
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }
}
