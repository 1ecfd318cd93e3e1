package shop;

import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Uploads {
  private final JdbcTemplate jdbc;

  Uploads(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parts")
  public void on(String id) {
    CompletableFuture.runAsync(
            () -> jdbc.update("INSERT INTO parts (id) VALUES (?) ON CONFLICT (id) DO NOTHING", id))
        .exceptionallyAsync(failure -> null)
        .join();
  }
}
