package dev.eoslint.proofs.beans;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class SendAndLog {
  private static final Logger LOG = LoggerFactory.getLogger(SendAndLog.class);

  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  SendAndLog(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    try {
      kafka.sendDefault(id);
      jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
    } catch (RuntimeException e) {
      LOG.warn("Processing failed", e);
    }
  }
}
