package com.acme.ferry;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Timetable {
  private final KafkaTemplate<String, String> kafka;

  Timetable(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Scheduled(fixedRate = 60_000)
  public void publish() {
    kafka.send("departures", "next").join();
  }
}
