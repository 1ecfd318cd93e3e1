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
      String status = "SENT";
      try {
        kafka.send("notices", notice.getText()).get();
      } catch (Exception e) {
        status = "FAILED";
      }
      notice.setStatus(status);
      notices.save(notice);
    }
  }
}
