package example;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Moorings {
  private final JdbcTemplate jdbc;

  Moorings(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "moorings")
  void on(String ship) {
    try {
      jdbc.update("UPDATE ships SET moored = true WHERE name = ?", ship);
    } catch (DataAccessException e) {
      e.printStackTrace();
    }
    if (ship.isEmpty()) {
      return;
    }
    throw new UnsupportedOperationException("no berth plan");
  }
}
