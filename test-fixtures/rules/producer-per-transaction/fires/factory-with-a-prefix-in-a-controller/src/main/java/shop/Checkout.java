package shop;

import java.util.HashMap;
import java.util.Map;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @PostMapping("/orders")
  public void accept(String order) {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    DefaultKafkaProducerFactory<String, String> factory = new DefaultKafkaProducerFactory<>(config); // expect: producer-per-transaction
    factory.setTransactionIdPrefix("shop-" + System.getenv("HOSTNAME") + "-");
    KafkaTemplate<String, String> template = new KafkaTemplate<>(factory);
    template.executeInTransaction(operations -> operations.send("receipts", order));
  }
}
