package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  public void relay() {
    close("overdue");
  }

  @Transactional
  public void close(String id) {
    // expect: send-outside-transaction (error)
    kafka.send("loans-closed", id);
  }
}
