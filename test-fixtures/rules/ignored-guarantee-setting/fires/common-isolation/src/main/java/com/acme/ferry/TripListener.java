package com.acme.ferry;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class TripListener {
  @KafkaListener(topics = "trips")
  public void onTrip(String trip) {
    System.out.println(trip);
  }
}
