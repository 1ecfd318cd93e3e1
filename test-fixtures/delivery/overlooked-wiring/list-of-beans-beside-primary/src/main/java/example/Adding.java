package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class Adding implements Handler {
  @Autowired private JdbcTemplate jdbc;

  public void handle(String id) {
    jdbc.update("update carts set items = items + 1 where id = ?", id);
  }
}
