package example.library;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** The listener sets the record aside itself, and fails if that send does. */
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
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (DataAccessException e) {
      kafka.send("returns-failed", id).join();
    }
  }
}
