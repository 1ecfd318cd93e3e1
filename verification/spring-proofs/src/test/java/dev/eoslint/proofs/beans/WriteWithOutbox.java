package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class WriteWithOutbox implements Consumer<String> {
  private final JdbcTemplate jdbc;

  WriteWithOutbox(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  @Override
  public void accept(String id) {
    jdbc.update("INSERT INTO outbox VALUES (?)", id);
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
