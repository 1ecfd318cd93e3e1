package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class RelayDeletingInTransaction implements Runnable {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  RelayDeletingInTransaction(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Override
  public void run() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox", String.class)) {
      kafka.executeInTransaction(tx -> {
        tx.sendDefault(id);
        return jdbc.update("DELETE FROM outbox WHERE id = ?", id);
      });
    }
  }
}
