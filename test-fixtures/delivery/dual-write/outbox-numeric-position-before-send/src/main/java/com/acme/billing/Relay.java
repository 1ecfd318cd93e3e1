package com.acme.billing;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Relay {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  public Relay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  public void publish() {
    long position = jdbc.queryForObject("SELECT last_id FROM outbox_position", Long.class);
    List<Payment> rows = jdbc.query("SELECT id, amount FROM outbox_events WHERE id > ? ORDER BY id", (row, number) -> new Payment(row.getLong("id"), row.getLong("amount")), position);
    for (Payment payment : rows) {
      jdbc.update("UPDATE outbox_position SET last_id = ?", payment.id());
      kafka.send("invoices", String.valueOf(payment.amount())).join();
    }
  }
}
