package com.acme;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Invoices {
  private final KafkaTemplate<String, String> template;

  public Invoices(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  public void publish(String invoice) {
    template.executeInTransaction(kafka -> kafka.send("invoices", invoice));
  }
}
