package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Ledger {
  private final JdbcTemplate jdbc;

  Ledger(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  public void close(String id) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }
}
