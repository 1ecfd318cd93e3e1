package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Store {
  private final JdbcTemplate jdbc;

  Store(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
