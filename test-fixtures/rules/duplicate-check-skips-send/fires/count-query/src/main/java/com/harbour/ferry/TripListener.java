package com.harbour.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class TripListener {

  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;
  private final FareRepository fares;

  @KafkaListener(topics = "trips", groupId = "ferry")
  @Transactional("transactionManager")
  public void onTrip(Trip trip) {
    Integer rows = jdbc.queryForObject("SELECT count(*) FROM fare WHERE trip_id = ?", Integer.class, trip.id());
    if (rows != null && rows > 0) {
      return;
    }
    fares.save(new Fare(trip.id(), trip.cents()));
    kafka.send("tickets", trip.id(), trip.rider()); // expect: duplicate-check-skips-send
  }

  public record Trip(String id, String rider, long cents) {}
}
