package example.library;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;
  private final Ledger ledger;

  Returns(KafkaTemplate<String, String> kafka, Ledger ledger) {
    this.kafka = kafka;
    this.ledger = ledger;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    ledger.close(id);
    kafka.send("loans-closed", id);
  }
}
