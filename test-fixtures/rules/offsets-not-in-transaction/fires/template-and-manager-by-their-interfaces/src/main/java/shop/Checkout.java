package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

@Component
public class Checkout {
  @Autowired TransactionOperations transactions;
  @Autowired KafkaTemplate<String, String> template;

  @KafkaListener(topics = "orders")
  public void accept(String order) {
    transactions.executeWithoutResult(status -> template.send("receipts", order)); // expect: offsets-not-in-transaction
  }
}
