package example.library;

import java.util.concurrent.ExecutorService;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final ExecutorService pool;

  Returns(JdbcTemplate jdbc, ExecutorService pool) {
    this.jdbc = jdbc;
    this.pool = pool;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    // expect: auto-commit-with-async-processing
    pool.submit(
        () -> {
          jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
        });
  }
}
