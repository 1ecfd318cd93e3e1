package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private static final Logger LOG = LoggerFactory.getLogger(Returns.class);

  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    try {
      kafka.send("loans-closed", id);
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (Exception e) { // expect: error-swallowed-in-transaction
      LOG.warn("Processing failed", e);
    }
  }
}
