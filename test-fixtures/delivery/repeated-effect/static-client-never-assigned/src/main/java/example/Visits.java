package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Visits {
  static JdbcTemplate jdbc;

  @KafkaListener(topics = "visits", groupId = "pages")
  void on(String page) {
    jdbc.update("UPDATE pages SET visits = visits + 1 WHERE id = ?", page);
  }
}
