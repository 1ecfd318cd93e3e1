package com.harbour.ferry;

import java.util.List;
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

  @KafkaListener(topics = "trips", groupId = "ferry")
  @Transactional("transactionManager")
  public void onTrip(List<Trip> trips) {
    for (Trip trip : trips) {
      if (jdbc.update("INSERT INTO trip (id) VALUES (?) ON CONFLICT DO NOTHING", trip.id()) == 0) {
        continue;
      }
      kafka.send("tickets", trip.id(), trip.rider()); // expect: duplicate-check-skips-send
    }
  }

  public record Trip(String id, String rider, long cents) {}
}
