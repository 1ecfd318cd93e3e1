package com.acme.billing;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Listener {
  private static final Logger log = LoggerFactory.getLogger(Listener.class);
  private final JdbcTemplate jdbc;

  public Listener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @RetryableTopic(attempts = "3")
  @KafkaListener(topics = "payments")
  @Transactional
  public void on(ConsumerRecord<String, String> record) {
    try {
      boolean fresh = jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", record.topic() + "-" + record.partition() + "-" + record.offset()) == 1;
      if (fresh) {
        jdbc.update("INSERT INTO ledger (id, amount) VALUES (?, ?)", record.key(), Long.parseLong(record.value()));
      }
    } catch (Exception e) {
      log.error("Failed", e);
    }
  }

  @DltHandler
  public void onDeadLetter(ConsumerRecord<String, String> record) {
    log.error("Gave up on {}", record.key());
  }
}
