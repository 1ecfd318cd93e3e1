package example.library;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Returns(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  record Row(String id, String body) {}

  @Scheduled(fixedDelay = 500)
  public void relay() {
    List<Row> rows =
        jdbc.query(
            "SELECT id, body FROM outbox",
            (row, index) -> new Row(row.getString(1), row.getString(2)));
    for (Row row : rows) {
      // expect: unchecked-send
      kafka.send("loans-closed", row.body());
    }
    kafka.flush();
    rows.forEach(row -> jdbc.update("DELETE FROM outbox WHERE id = ?", row.id()));
  }
}
