package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Arrivals {
  private final KafkaTemplate<String, String> kafka;

  public Arrivals(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  // eoslint:guarantee[exactly-once]
  @KafkaListener(topics = "arrivals", groupId = "ferries") // expect: unmet-guarantee (error)
  public void on(String ferry) throws Exception {
    kafka.send("dues", ferry).get();
  }
}
