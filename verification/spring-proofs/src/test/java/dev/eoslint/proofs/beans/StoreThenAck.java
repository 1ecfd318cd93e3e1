package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;

@Service
public class StoreThenAck {
  private final JdbcTemplate jdbc;

  StoreThenAck(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id, Acknowledgment ack) {
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
    ack.acknowledge();
  }
}
