package port.yard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Stacker {
  @KafkaListener(topics = port.quay.Quay.LANDED, groupId = "stacker")
  void on(String box) {
    System.out.println(box);
  }
}
