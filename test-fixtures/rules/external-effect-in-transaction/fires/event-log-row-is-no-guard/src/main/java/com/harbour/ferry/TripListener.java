package com.harbour.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final RestTemplate rest;
  private final EventLogRepository eventLog;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void onTrip(Trip trip) {
    eventLog.save(new EventLog(null, trip.id())); // expect: external-effect-in-transaction
    rest.postForObject("https://pay.example/charges", trip, String.class); // expect: external-effect-in-transaction
    kafka.send("tickets", trip.id(), trip.rider());
  }

  public record Trip(String id, String rider, long cents) {}
}
