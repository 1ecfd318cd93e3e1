package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;

@Service
public class Ledger {
  private final JdbcTemplate jdbc;

  Ledger(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Async
  public void close(String id) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }
}
