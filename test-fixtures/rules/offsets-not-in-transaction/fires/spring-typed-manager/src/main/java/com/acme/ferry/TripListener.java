package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class TripListener {
  @Autowired private KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips")
  @Transactional("manager") // expect: offsets-not-in-transaction
  public void onTrip(String trip) {
    kafka.send("tickets", trip);
  }
}
