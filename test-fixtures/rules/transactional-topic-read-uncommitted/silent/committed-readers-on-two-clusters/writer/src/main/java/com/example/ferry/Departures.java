package com.example.ferry;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Departures {
  private final KafkaTemplate<String, String> kafka;

  Departures(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Transactional
  public void publish(String pier) {
    kafka.send("departures", pier);
  }
}
