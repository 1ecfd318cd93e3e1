package com.example.ferry;

import java.util.List;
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
  public boolean publish(List<String> piers) {
    boolean sent =
        kafka.executeInTransaction(
            inner -> {
              piers.forEach(pier -> inner.send("piers", pier));
              inner.send("departures", "ready");
              return true;
            });
    return sent;
  }
}
