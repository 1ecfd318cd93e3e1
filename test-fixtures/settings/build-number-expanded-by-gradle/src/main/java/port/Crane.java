package port;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Crane {
  private final KafkaTemplate<String, String> kafka;

  Crane(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "ships", groupId = "crane")
  void on(String box) {
    kafka.send("landed", box);
  }
}
