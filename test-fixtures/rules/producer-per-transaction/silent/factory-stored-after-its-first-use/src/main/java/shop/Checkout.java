package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @Autowired KafkaSetup setup;
  KafkaTemplate<String, String> template;

  @PostMapping("/orders")
  public void accept(String order) {
    if (template != null) {
      template.executeInTransaction(operations -> operations.send("receipts", order));
      return;
    }
    var created = setup.make();
    created.executeInTransaction(operations -> operations.send("receipts", order));
    template = created;
  }
}
