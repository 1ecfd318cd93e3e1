package com.example.ferry;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Service
class Departures {
  private final KafkaTemplate<String, String> kafka;

  Departures(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "crossings", groupId = "ferry")
  void on(String pier) {
    publish(pier);
  }

  private void publish(String pier) {
    if (TransactionSynchronizationManager.isActualTransactionActive()) {
      kafka.send("departures", pier);
    } else {
      kafka.executeInTransaction(own -> own.send("departures", pier));
    }
  }
}
