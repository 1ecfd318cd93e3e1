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

  // expect: transactional-topic-read-uncommitted (info)
  @KafkaListener(topics = "departures", groupId = "debug", properties = "isolation.level=read_uncommitted")
  void print(String pier) {
    System.out.println(pier);
  }

  // expect: transactional-topic-read-uncommitted
  @KafkaListener(topics = "departures", groupId = "boards", properties = "isolation.level=read_uncommitted")
  void store(String pier) {
    jdbc.update("UPDATE piers SET state = 'LEFT' WHERE id = ?", pier);
  }
}
