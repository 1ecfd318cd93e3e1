package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
class Returns {
  // expect: transaction-manager-mismatch
  @Autowired TransactionTemplate transactions;
  @Autowired JdbcTemplate jdbc;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    transactions.executeWithoutResult(status -> jdbc.update("DELETE FROM loans WHERE id = ?", id));
  }
}
