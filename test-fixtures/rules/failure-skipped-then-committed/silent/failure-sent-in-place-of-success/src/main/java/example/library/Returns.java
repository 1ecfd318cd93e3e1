package example.library;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** The outcome is published either way, so the sender learns of the failure. */
@Service
class Returns {

  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  void onReturn(String id) {
    String outcome = "closed";
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (DataAccessException e) {
      outcome = "failed";
    }
    kafka.send("return-outcomes", id, outcome).join();
  }
}
