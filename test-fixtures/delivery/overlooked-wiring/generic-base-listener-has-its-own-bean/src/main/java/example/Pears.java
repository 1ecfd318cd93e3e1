package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Pears implements Store<Pear> {
  private final JdbcTemplate jdbc;

  Pears(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void keep(Pear pear) {
    jdbc.update("UPDATE pears SET picked = true WHERE id = ?", pear.id());
  }
}
