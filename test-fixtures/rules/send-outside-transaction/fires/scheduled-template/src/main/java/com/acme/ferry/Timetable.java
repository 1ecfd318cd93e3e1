package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Timetable {
  @Autowired private KafkaTemplate<String, String> kafka;

  @Scheduled(fixedRate = 60_000)
  public void publish() {
    kafka.send("departures", "next").join(); // expect: send-outside-transaction (error)
  }
}
