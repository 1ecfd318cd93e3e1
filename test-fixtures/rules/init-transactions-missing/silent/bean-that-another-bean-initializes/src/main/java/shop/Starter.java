package shop;

import jakarta.annotation.PostConstruct;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Component
public class Starter {
  @Autowired Producer<String, String> producer;

  @PostConstruct
  void start() {
    producer.initTransactions();
  }
}
