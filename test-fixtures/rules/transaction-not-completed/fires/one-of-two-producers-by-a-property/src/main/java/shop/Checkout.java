package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Checkout {
  @Autowired Receipts receipts;

  @KafkaListener(topics = "orders")
  public void accept(String order) {
    receipts.put(order);
  }
}
