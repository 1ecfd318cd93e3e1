package com.acme;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Invoices {
  private final KafkaTemplate<String, String> kafka;

  Invoices(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public void publish(String id) {
    kafka.executeInTransaction(tx -> tx.send("events", id));
  }
}
