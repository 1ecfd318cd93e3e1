package example;

import org.springframework.jdbc.core.JdbcTemplate;

class History implements Log {
  private final JdbcTemplate jdbc;

  History(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void note(String bed) {
    jdbc.update("INSERT INTO history (note) VALUES (?)", bed);
  }
}
