package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class AckInTransaction {
  private final JdbcTemplate jdbc;

  AckInTransaction(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id, Acknowledgment ack) {
    jdbc.update("MERGE INTO done KEY (id) VALUES ('first')");
    ack.acknowledge();
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
