package com.acme.billing;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Relay {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  public Relay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  public void publish() {
    String position = jdbc.queryForObject("SELECT last_id FROM outbox_position LIMIT ?", String.class, 1);
    List<Payment> rows = jdbc.query("SELECT id, amount FROM outbox_events WHERE id > ? ORDER BY id LIMIT ?", (row, number) -> new Payment(row.getString("id"), row.getLong("amount")), position, 4);
    for (Payment payment : rows) {
      try {
        kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).get();
        jdbc.update("UPDATE outbox_position SET last_id = ?", payment.id());
      } catch (Exception e) {
        log.error("Not sent", e);
      }
    }
  }
}
