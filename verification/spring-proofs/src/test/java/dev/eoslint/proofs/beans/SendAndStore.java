package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class SendAndStore {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  SendAndStore(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    kafka.sendDefault(id);
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
