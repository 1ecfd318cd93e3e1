package com.example.ferry;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Boards {
  private final JdbcTemplate jdbc;

  Boards(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "departures", groupId = "debug")
  void print(String pier) {
    System.out.println(pier);
  }

  @KafkaListener(topics = "departures", groupId = "boards")
  void store(String pier) {
    jdbc.update("UPDATE piers SET state = 'LEFT' WHERE id = ?", pier);
  }
}
