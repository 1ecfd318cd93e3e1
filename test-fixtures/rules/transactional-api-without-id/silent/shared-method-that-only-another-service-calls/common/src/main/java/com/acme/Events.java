package com.acme;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Events {
  private final KafkaTemplate<String, String> kafka;

  Events(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public void publish(String id) {
    kafka.executeInTransaction(tx -> tx.send("events", id));
  }

  public void announce(String id) {
    kafka.send("news", id).join();
  }
}
