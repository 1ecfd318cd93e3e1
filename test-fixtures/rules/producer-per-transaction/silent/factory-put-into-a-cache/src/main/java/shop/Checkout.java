package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  @Autowired KafkaSetup setup;
  @Autowired com.github.benmanes.caffeine.cache.Cache<String, KafkaTemplate<String, String>> cache;

  @PostMapping("/orders")
  public void accept(String order) {
    var template = cache.getIfPresent(order);
    if (template == null) {
      var created = setup.make();
      created.executeInTransaction(operations -> operations.send("receipts", order));
      cache.put(order, created);
      return;
    }
    template.executeInTransaction(operations -> operations.send("receipts", order));
  }
}
