package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class SendInLocalTransaction implements Consumer<String> {
  private final KafkaTemplate<String, String> kafka;

  SendInLocalTransaction(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Override
  public void accept(String id) {
    kafka.executeInTransaction(tx -> tx.sendDefault(id));
  }
}
