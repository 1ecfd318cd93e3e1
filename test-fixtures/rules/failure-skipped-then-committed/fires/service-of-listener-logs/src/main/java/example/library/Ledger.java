package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Ledger {
  private static final Logger LOG = LoggerFactory.getLogger(Ledger.class);

  private final JdbcTemplate jdbc;

  Ledger(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void close(String id) {
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (DataAccessException e) { // expect: failure-skipped-then-committed
      report(e);
    }
  }

  private void report(Exception e) {
    LOG.warn("Processing failed", e);
  }
}
