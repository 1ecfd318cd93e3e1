package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class OutboxRelay implements Runnable {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  OutboxRelay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Override
  public void run() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox", String.class)) {
      kafka.sendDefault(id).join();
      jdbc.update("DELETE FROM outbox WHERE id = ?", id);
    }
  }
}
