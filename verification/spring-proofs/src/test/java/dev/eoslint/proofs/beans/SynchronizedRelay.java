package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class SynchronizedRelay implements Runnable {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  SynchronizedRelay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Transactional
  @Override
  public void run() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox", String.class)) {
      kafka.sendDefault(id);
      jdbc.update("DELETE FROM outbox WHERE id = ?", id);
    }
  }
}
