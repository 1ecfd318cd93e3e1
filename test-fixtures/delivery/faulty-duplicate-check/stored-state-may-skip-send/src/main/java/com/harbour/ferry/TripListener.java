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
    Fare fare = fares.findById(trip.id()).orElseGet(() -> fares.save(new Fare(trip.id(), trip.cents())));
    if (fare.cents > 0) {
      kafka.send("tickets", trip.id(), trip.rider());
    }
  }

  public record Trip(String id, String rider, long cents) {}
}
