package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;

public abstract class Base {
  @Autowired KafkaTemplate<String, String> kafka;

  protected void run(Runnable r) {
    r.run();
  }

  @PostMapping("/o")
  public void accept(String order) {
    run(() -> kafka.send("orders", order));
  }
}
