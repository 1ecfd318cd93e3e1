package dev.eoslint.proofs.beans;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class StoreAndLog {
  private static final Logger LOG = LoggerFactory.getLogger(StoreAndLog.class);

  private final JdbcTemplate jdbc;

  StoreAndLog(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    try {
      jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
    } catch (RuntimeException e) {
      LOG.warn("Processing failed", e);
    }
  }
}
