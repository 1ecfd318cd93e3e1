package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Returns {
  private final JdbcTemplate jdbc;

  Returns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "book-returns", containerFactory = "patientFactory")
  public void onReturn(String id) {
    jdbc.update("update loan set returned = true where id = ?", id);
  }
}
