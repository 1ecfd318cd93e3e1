package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Diary {
  private final JdbcTemplate jdbc;

  Diary(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  void note(String bed) {
    jdbc.update("UPDATE diary SET visits = visits + 1 WHERE bed = ?", bed);
  }
}
