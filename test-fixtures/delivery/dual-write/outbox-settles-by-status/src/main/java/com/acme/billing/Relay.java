package com.acme.billing;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Relay {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  public Relay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  @Transactional(rollbackFor = Exception.class)
  public void publish() throws Exception {
    List<Payment> rows = jdbc.query("SELECT id, amount FROM outbox_events ORDER BY id LIMIT ?", (row, number) -> new Payment(row.getString("id"), row.getLong("amount")), 4);
    for (Payment payment : rows) {
      kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).get();
    }
    jdbc.update("DELETE FROM outbox_events WHERE sent = ?", false);
  }
}
