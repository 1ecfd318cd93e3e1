package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Checkout {
  @Autowired KafkaTemplate<String, String> template;

  @KafkaListener(topics = "orders")
  public void accept(String order) {
    template.send("receipts", order);
  }
}
