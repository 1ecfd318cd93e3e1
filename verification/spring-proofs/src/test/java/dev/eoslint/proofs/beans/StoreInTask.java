package dev.eoslint.proofs.beans;

import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class StoreInTask {
  private final JdbcTemplate jdbc;

  StoreInTask(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    CompletableFuture.runAsync(() -> {
      jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
    });
  }
}
