package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  // expect: error-swallowed-in-transaction
  @RetryableTopic
  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    kafka.send("loans-closed", id);
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }
}
