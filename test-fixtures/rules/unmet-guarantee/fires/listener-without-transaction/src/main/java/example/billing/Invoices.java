package example.billing;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Invoices {
  private final KafkaTemplate<String, String> template;

  Invoices(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  // eoslint:guarantee[exactly-once]
  @KafkaListener(topics = "orders", groupId = "billing") // expect: unmet-guarantee (error)
  public void onOrder(String order) {
    template.send("invoices", order).join();
  }
}
