package com.acme.crier;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Crier {
  @Autowired private Notices notices;
  @Autowired private KafkaTemplate<String, String> kafka;

  @Scheduled(fixedDelay = 1000)
  public void announce() {
    for (Notice notice : notices.findByStatus("NEW")) {
      kafka.send("notices", notice.getText()).whenComplete((result, failure) -> {
        notice.setStatus(failure == null ? "SENT" : "FAILED");
        notices.save(notice);
      });
    }
  }
}
