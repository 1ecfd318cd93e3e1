package com.example.audit;

import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class AuditWriter {
  private static final String INSERT = "INSERT INTO audit_log (id, body) VALUES (?, ?) ON CONFLICT (id) DO NOTHING";
  private final List<Object[]> pending = new ArrayList<>();
  private final JdbcTemplate jdbc;

  AuditWriter(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  synchronized void write(List<Object[]> rows) {
    pending.addAll(rows);
  }

  @PreDestroy
  @Scheduled(fixedDelay = 5_000)
  synchronized void flush() {
    if (!pending.isEmpty()) {
      jdbc.batchUpdate(INSERT, pending);
      pending.clear();
    }
  }
}
