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

  // eoslint:guarantee[at-least-once]
  @KafkaListener(topics = "orders", groupId = "billing") // expect: unmet-guarantee (error)
  public void onOrder(String order) {
    // eoslint:ignore[unchecked-send] the broker is never down
    template.send("invoices", order);
  }
}
