package com.acme.ferry;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class TripListener {
  @KafkaListener(topics = "#{'${board.topics}'.split(',')}") // expect: transactional-topic-read-uncommitted
  public void onTrip(String trip) {
    System.out.println(trip);
  }
}
