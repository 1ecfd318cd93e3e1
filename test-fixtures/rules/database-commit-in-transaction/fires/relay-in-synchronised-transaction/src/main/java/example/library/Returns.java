package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Transactional
  @Scheduled(fixedDelay = 500)
  public void relay() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox LIMIT 50", String.class)) {
      kafka.send("loans-closed", id);
      // expect: database-commit-in-transaction
      jdbc.update("DELETE FROM outbox WHERE id = ?", id);
    }
  }
}
