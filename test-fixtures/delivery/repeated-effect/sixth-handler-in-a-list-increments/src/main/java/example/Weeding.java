package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Weeding implements Chore {
  private final JdbcTemplate jdbc;

  Weeding(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void carryOut(String bed) {
    jdbc.update("UPDATE weeded SET visits = visits + 1 WHERE bed = ?", bed);
  }
}
