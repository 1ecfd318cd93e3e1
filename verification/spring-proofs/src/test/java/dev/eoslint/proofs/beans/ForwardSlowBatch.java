package dev.eoslint.proofs.beans;

import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class ForwardSlowBatch {
  private final KafkaTemplate<String, String> kafka;

  ForwardSlowBatch(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}", batch = "true")
  public void on(List<String> ids) throws InterruptedException {
    for (String id : ids) {
      kafka.sendDefault(id);
      Thread.sleep(250);
    }
  }
}
