package example.library;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private static final Logger LOG = LoggerFactory.getLogger(Returns.class);

  private final JdbcTemplate jdbc;

  Returns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (DuplicateKeyException e) {
      LOG.warn("Processing failed", e);
    }
  }
}
