package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Ledger {
  private final JdbcTemplate jdbc;

  Ledger(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  // expect: retry-topic-consumed-twice
  @KafkaListener(topics = "returns-retry")
  public void onRetry(String id) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }
}
