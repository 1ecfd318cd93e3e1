package example;

import org.springframework.jdbc.core.JdbcTemplate;

class Status implements Log {
  private final JdbcTemplate jdbc;

  Status(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void note(String bed) {
    jdbc.update("UPDATE beds SET seen = true WHERE id = ?", bed);
  }
}
