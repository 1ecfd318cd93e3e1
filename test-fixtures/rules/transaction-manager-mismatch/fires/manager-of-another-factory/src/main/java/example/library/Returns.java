package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Transactional("billingManager")
  public void close(String id) {
    // expect: transaction-manager-mismatch
    kafka.send("loans-closed", id);
  }
}
