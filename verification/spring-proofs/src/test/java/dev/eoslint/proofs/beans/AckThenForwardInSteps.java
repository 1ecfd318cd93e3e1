package dev.eoslint.proofs.beans;

import dev.eoslint.proofs.programs.verdicts.Steps;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;

@Service
public class AckThenForwardInSteps {
  private final KafkaTemplate<String, String> kafka;
  private final Steps steps;

  AckThenForwardInSteps(KafkaTemplate<String, String> kafka, Steps steps) {
    this.kafka = kafka;
    this.steps = steps;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id, Acknowledgment ack) {
    steps.reach("received", id);
    ack.acknowledge();
    steps.reach("acknowledged", id);
    // A failed send may have been written, so the error handler must not get to repeat it.
    kafka.sendDefault(id).exceptionally(failure -> null).join();
    steps.reach("sent", id);
  }
}
