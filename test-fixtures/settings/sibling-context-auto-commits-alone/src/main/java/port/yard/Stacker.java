package port.yard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Stacker {
  @KafkaListener(topics = "trucks", groupId = "stacker")
  void on(String box) {
    System.out.println(box);
  }
}
