package com.example.ferry;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
class Timetable {
  private final KafkaTemplate<String, String> kafka;

  Timetable(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public void publish(String pier) {
    kafka.send("departures", pier).join();
  }
}
