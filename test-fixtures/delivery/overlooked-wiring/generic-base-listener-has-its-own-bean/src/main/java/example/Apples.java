package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Apples implements Store<Apple> {
  private final JdbcTemplate jdbc;

  Apples(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void keep(Apple apple) {
    jdbc.update("INSERT INTO apples (note) VALUES (?)", apple.id());
  }
}
