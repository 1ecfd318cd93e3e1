package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class SendOnSameThread implements Consumer<String> {
  private final KafkaTemplate<String, String> kafka;

  SendOnSameThread(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Transactional
  @Override
  public void accept(String id) {
    kafka.sendDefault(id);
  }
}
