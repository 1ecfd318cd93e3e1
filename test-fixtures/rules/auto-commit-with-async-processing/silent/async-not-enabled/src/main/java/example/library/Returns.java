package example.library;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final Ledger ledger;

  Returns(Ledger ledger) {
    this.ledger = ledger;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    ledger.close(id);
  }
}
