package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @Autowired Templates reg;

  @PostMapping("/orders")
  public void accept(String order) {
    var template = reg.of(order);
    template.executeInTransaction(operations -> operations.send("receipts", order));
  }
}
