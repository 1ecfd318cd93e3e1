package com.harbour.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final FareRepository fares;

  @KafkaListener(topics = "trips", groupId = "ferry")
  @Transactional("transactionManager")
  public void onTrip(Trip trip) {
    Fare fare = fares.findById(trip.id()).orElseThrow();
    if (fare.status != Fare.Status.OPEN) {
      return;
    }
    fare.status = Fare.Status.PAID;
    kafka.send("tickets", trip.id(), trip.rider()); // expect: duplicate-check-skips-send
  }

  public record Trip(String id, String rider, long cents) {}
}
