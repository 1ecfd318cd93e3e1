package dev.eoslint.proofs.beans;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;

@Service
public class AckOnlyOnSuccess {
  private static final Logger LOG = LoggerFactory.getLogger(AckOnlyOnSuccess.class);

  private final JdbcTemplate jdbc;

  AckOnlyOnSuccess(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id, Acknowledgment ack) {
    try {
      jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
      ack.acknowledge();
    } catch (RuntimeException e) {
      LOG.warn("Processing failed", e);
    }
  }
}
