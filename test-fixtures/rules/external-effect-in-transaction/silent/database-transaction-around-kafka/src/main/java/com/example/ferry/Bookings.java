package com.example.ferry;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Bookings {
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;

  Bookings(KafkaTemplate<String, String> kafka, JdbcTemplate jdbc) {
    this.kafka = kafka;
    this.jdbc = jdbc;
  }

  @Transactional("database")
  public void book(String crossing) {
    kafka.executeInTransaction(
        inner -> {
          jdbc.update("UPDATE crossings SET taken = taken + 1 WHERE id = ?", crossing);
          return inner.send("bookings", crossing); // expect: dual-write
        });
  }
}
