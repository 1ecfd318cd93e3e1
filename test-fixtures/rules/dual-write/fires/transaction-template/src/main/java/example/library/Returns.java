package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;
  private final TransactionTemplate transactions;

  Returns(
      JdbcTemplate jdbc, KafkaTemplate<String, String> kafka, TransactionTemplate transactions) {
    this.jdbc = jdbc;
    this.kafka = kafka;
    this.transactions = transactions;
  }

  public void close(String id) {
    transactions.executeWithoutResult(
        status -> {
          // expect: dual-write
          kafka.send("loans-closed", id);
          jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
        });
  }
}
