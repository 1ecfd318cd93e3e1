package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @Autowired KafkaSetup setup;

  @PostMapping("/orders")
  public void accept(String order) {
    var template = setup.make();
    template.executeInTransaction(operations -> operations.send("receipts", order));
  }
}
