package example.library;

import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  public void onReturns(List<String> ids) throws InterruptedException {
    for (String id : ids) {
      kafka.send("loans-closed", id);
      // expect: transaction-outlives-timeout
      Thread.sleep(200);
    }
  }
}
