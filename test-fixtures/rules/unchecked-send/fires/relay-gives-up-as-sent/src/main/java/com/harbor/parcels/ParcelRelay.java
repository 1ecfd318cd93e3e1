package com.harbor.parcels;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class ParcelRelay {
  private final Notices notices;
  private final KafkaTemplate<String, String> kafka;

  ParcelRelay(Notices notices, KafkaTemplate<String, String> kafka) {
    this.notices = notices;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  void givesUpAsSent() {
    for (Notice notice : notices.findByStage("NEW")) {
      try {
        kafka.send("parcels", notice.text).get(); // expect: unchecked-send
        notice.stage = "SENT";
      } catch (Exception e) {
        notice.tries++;
        if (notice.tries >= 10) {
          notice.stage = "SENT";
        }
      }
      notices.save(notice);
    }
  }

  @Scheduled(fixedDelay = 500)
  void keepsAsFailed() {
    for (Notice notice : notices.findByStage("URGENT")) {
      try {
        kafka.send("parcels", notice.text).get();
        notice.stage = "SENT";
      } catch (Exception e) {
        notice.tries++;
        if (notice.tries >= 10) {
          notice.stage = "FAILED";
        }
      }
      notices.save(notice);
    }
  }

  interface Notices extends JpaRepository<Notice, Long> {
    List<Notice> findByStage(String stage);
  }

  @Entity
  static class Notice {
    @Id Long id;
    String text;
    String stage;
    int tries;
  }
}
