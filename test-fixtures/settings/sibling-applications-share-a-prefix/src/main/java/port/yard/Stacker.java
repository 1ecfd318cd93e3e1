package port.yard;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Stacker {
  private final KafkaTemplate<String, String> kafka;

  Stacker(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Scheduled(fixedRate = 1000)
  void lift() {
    kafka.executeInTransaction(open -> open.send("landed", "box"));
  }
}
