package example.library;

import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;

  Returns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "returns")
  public void onReturn(String id, Consumer<?, ?> consumer) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    consumer.commitSync(); // expect: commit-before-processing
  }
}
