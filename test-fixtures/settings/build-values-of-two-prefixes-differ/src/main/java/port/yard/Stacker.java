package port.yard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Stacker {
  private final KafkaTemplate<String, String> kafka;

  Stacker(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "trucks", groupId = "stacker")
  void on(String box) {
    kafka.send("stacked", box);
  }
}
