package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.retry.annotation.Backoff;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;

  Returns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @RetryableTopic(backoff = @Backoff(delay = 1000, multiplier = 2))
  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }

  @KafkaListener(topics = "returns-retry", groupId = "retries")
  public void onRetry(String id) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
  }
}
