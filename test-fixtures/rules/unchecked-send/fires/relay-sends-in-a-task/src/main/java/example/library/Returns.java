package example.library;

import java.util.concurrent.ExecutorService;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;
  private final ExecutorService pool;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka, ExecutorService pool) {
    this.jdbc = jdbc;
    this.kafka = kafka;
    this.pool = pool;
  }

  @Scheduled(fixedDelay = 500)
  public void relay() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox LIMIT 50", String.class)) {
      pool.submit(
          () -> {
            // expect: unchecked-send
            kafka.send("loans-closed", id).join();
          });
      jdbc.update("DELETE FROM outbox WHERE id = ?", id);
    }
  }
}
