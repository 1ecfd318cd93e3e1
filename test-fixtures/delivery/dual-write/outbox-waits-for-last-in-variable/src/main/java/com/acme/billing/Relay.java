package com.acme.billing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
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
  @Transactional
  public void publish() {
    List<Payment> rows = jdbc.query("SELECT id, amount FROM outbox_events ORDER BY id LIMIT ?", (row, number) -> new Payment(row.getString("id"), row.getLong("amount")), 4);
    CompletableFuture<?> last = null;
    for (Payment payment : rows) {
      last = kafka.send("invoices", payment.id(), String.valueOf(payment.amount()));
    }
    if (last != null) {
      last.join();
    }
    for (Payment payment : rows) {
      jdbc.update("DELETE FROM outbox_events WHERE id = ?", payment.id());
    }
  }
}
