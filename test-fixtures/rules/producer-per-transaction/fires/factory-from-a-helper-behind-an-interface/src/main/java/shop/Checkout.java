package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @Autowired Sink receipts;

  @PostMapping("/orders")
  public void accept(String order) {
    receipts.put(order);
  }
}
