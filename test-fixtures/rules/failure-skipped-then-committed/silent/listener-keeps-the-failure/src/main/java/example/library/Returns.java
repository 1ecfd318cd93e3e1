package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final Ledger ledger;

  Returns(JdbcTemplate jdbc, Ledger ledger) {
    this.jdbc = jdbc;
    this.ledger = ledger;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (Exception e) {
      ledger.error(id);
    }
  }
}
