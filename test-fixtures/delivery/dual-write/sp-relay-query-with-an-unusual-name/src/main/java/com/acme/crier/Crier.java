package com.acme.crier;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Crier {
  @Autowired private Notices notices;
  @Autowired private KafkaTemplate<String, String> kafka;

  @Transactional
  @Scheduled(fixedDelay = 1000)
  public void announce() {
    for (Notice notice : notices.findByCried(false)) {
      kafka.send("notices", notice.getText());
      notice.setCried(true);
      notices.save(notice);
    }
  }
}
