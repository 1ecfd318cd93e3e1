package dev.eoslint.proofs.beans;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class ForwardAndWait {
  private final KafkaTemplate<String, String> kafka;

  ForwardAndWait(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    kafka.sendDefault(id).join();
  }
}
