package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.event.TransactionalEventListener;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @TransactionalEventListener
  public void onClosed(String id) {
    if (kafka.isTransactional()) {
      kafka.executeInTransaction(tx -> tx.send("loans-closed", id)); // expect: dual-write (info)
    } else {
      kafka.send("loans-closed", id).join(); // expect: dual-write (info)
    }
  }
}
