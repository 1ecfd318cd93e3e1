package dev.eoslint.proofs.beans;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.retry.annotation.Backoff;
import org.springframework.stereotype.Service;

@Service
public class SendWithRetryTopic {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  SendWithRetryTopic(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @RetryableTopic(attempts = "2", autoCreateTopics = "false", backoff = @Backoff(delay = 10))
  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    kafka.sendDefault(id).join();
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
