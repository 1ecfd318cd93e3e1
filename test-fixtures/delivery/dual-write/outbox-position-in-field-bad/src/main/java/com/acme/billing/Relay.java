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
  private String position = "";

  public Relay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  public void publish() {
    List<Payment> rows = jdbc.query("SELECT id, amount FROM outbox_events WHERE id > ? ORDER BY id", (row, number) -> new Payment(row.getString("id"), row.getLong("amount")), position);
    for (Payment payment : rows) {
      position = payment.id();
      kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).join();
    }
  }
}
