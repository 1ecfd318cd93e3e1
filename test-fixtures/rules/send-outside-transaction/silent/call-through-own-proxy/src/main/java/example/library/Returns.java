package example.library;

import org.springframework.beans.factory.annotation.Autowired;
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

  @Autowired private Returns self;

  @Scheduled(fixedDelay = 500)
  public void relay() {
    self.close("overdue");
  }

  @Transactional
  public void close(String id) {
    kafka.send("loans-closed", id);
  }
}
