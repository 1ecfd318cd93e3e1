package com.example.audit;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class AuditWriter {
  private static final String INSERT = "INSERT INTO audit_log (id, body) VALUES (?, ?) ON CONFLICT (id) DO NOTHING";
  private final JdbcTemplate jdbc;

  AuditWriter(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  void write(List<Object[]> rows) {
    jdbc.batchUpdate(INSERT, rows);
  }
}
