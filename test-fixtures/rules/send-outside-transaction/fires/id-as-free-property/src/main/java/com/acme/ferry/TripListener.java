package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class TripListener {
  @Autowired private KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips")
  public void onTrip(String trip) {
    kafka.send("tickets", trip); // expect: send-outside-transaction (error)
  }
}
