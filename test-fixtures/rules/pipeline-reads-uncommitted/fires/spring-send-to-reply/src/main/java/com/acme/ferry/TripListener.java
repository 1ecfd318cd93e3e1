package com.acme.ferry;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Component;

@Component
class TripListener {
  @KafkaListener(topics = "trips") // expect: pipeline-reads-uncommitted
  @SendTo("tickets")
  public String onTrip(String trip) {
    return trip.strip();
  }
}
