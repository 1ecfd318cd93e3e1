package example.library;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
class Returns {
  @Autowired DataSource source;
  @Autowired JdbcTemplate jdbc;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    new TransactionTemplate(new JdbcTransactionManager(source))
        .executeWithoutResult(status -> jdbc.update("DELETE FROM loans WHERE id = ?", id));
  }
}
