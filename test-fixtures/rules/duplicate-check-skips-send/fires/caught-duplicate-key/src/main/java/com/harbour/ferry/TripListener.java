package com.harbour.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void onTrip(Trip trip) {
    try {
      jdbc.update("INSERT INTO fare (trip_id, cents) VALUES (?, ?)", trip.id(), trip.cents());
    } catch (DuplicateKeyException known) {
      return;
    }
    kafka.send("tickets", trip.id(), trip.rider()); // expect: duplicate-check-skips-send
  }

  public record Trip(String id, String rider, long cents) {}
}
