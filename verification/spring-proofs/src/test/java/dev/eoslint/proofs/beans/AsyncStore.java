package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
public class AsyncStore {
  private final JdbcTemplate jdbc;

  AsyncStore(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Async
  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
