package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private static final Logger LOG = LoggerFactory.getLogger(Returns.class);

  private final Ledger ledger;

  Returns(Ledger ledger) {
    this.ledger = ledger;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    try {
      ledger.close(id);
    } catch (Exception e) { // expect: failure-skipped-then-committed
      LOG.warn("Processing failed", e);
    }
  }
}
