package dev.eoslint.proofs.beans;

import dev.eoslint.proofs.programs.verdicts.Steps;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class ForwardInSteps {
  private final KafkaTemplate<String, String> kafka;
  private final Steps steps;

  ForwardInSteps(KafkaTemplate<String, String> kafka, Steps steps) {
    this.kafka = kafka;
    this.steps = steps;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    steps.reach("received", id);
    kafka.sendDefault(id).join();
    steps.reach("sent", id);
  }
}
