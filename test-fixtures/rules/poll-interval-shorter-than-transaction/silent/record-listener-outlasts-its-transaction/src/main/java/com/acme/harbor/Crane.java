package com.acme.harbor;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Crane {
  private final KafkaTemplate<String, String> template;

  Crane(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  @KafkaListener(topics = "arrivals")
  public void unload(String ship) throws InterruptedException {
    template.send("unloaded", ship);
    Thread.sleep(70_000); // expect: transaction-outlives-timeout (error)
  }
}
