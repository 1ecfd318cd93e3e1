package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class TripListener implements Trips<String> {
  @Autowired private KafkaTemplate<String, String> kafka;

  @Override
  public void onTrip(String trip) {
    kafka.send("tickets", trip);
  }
}
