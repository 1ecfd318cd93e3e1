package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
public class Ledger {
  private final KafkaTemplate<String, String> kafka;

  Ledger(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Async
  public void announce(String id) {
    // expect: dual-write
    kafka.send("loans-closed", id).join();
  }
}
