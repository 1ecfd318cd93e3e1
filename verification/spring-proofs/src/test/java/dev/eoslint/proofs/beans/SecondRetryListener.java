package dev.eoslint.proofs.beans;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class SecondRetryListener {
  private final KafkaTemplate<String, String> kafka;

  SecondRetryListener(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "${input}-retry", groupId = "${group}-second")
  public void on(String id) {
    kafka.sendDefault(id).join();
  }
}
