package com.harbour.ferry;

import com.harbour.platform.Deduplicator;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final Deduplicator deduplicator;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void onTrip(Trip trip) {
    if (deduplicator.isDuplicate(trip.id())) {
      return;
    }
    kafka.send("tickets", trip.id(), trip.rider());
  }

  public record Trip(String id, String rider, long cents) {}
}
