package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Readings {
  private final JdbcTemplate jdbc;
  private boolean prepared = false;

  public Readings(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "readings", groupId = "readings")
  public void on(String meter) {
    if (!prepared) {
      jdbc.execute("CREATE TABLE IF NOT EXISTS meters (id varchar PRIMARY KEY, seen boolean)");
      prepared = true;
    }
    jdbc.update("UPDATE meters SET seen = true WHERE id = ?", meter);
  }
}
