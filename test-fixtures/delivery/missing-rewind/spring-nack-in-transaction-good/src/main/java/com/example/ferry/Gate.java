package com.example.ferry;

import java.time.Duration;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;

@Service
class Gate {
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;

  Gate(KafkaTemplate<String, String> kafka, JdbcTemplate jdbc) {
    this.kafka = kafka;
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "tickets", groupId = "ferry", batch = "true")
  void on(List<String> tickets, Acknowledgment ack) {
    for (int index = 0; index < tickets.size(); index++) {
      try {
        jdbc.update("UPDATE tickets SET state = 'USED' WHERE id = ?", tickets.get(index));
      } catch (DataAccessException down) {
        ack.nack(index, Duration.ofSeconds(5));
        return;
      }
      kafka.send("boarded", tickets.get(index));
    }
    ack.acknowledge();
  }
}
