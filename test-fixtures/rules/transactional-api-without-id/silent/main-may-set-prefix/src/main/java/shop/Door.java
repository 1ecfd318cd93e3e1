package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Door {
  @Autowired KafkaTemplate<String, String> kafka;

  @PostMapping("/orders")
  public void accept(String order) {
    kafka.executeInTransaction(tx -> tx.send("orders", order));
  }
}
