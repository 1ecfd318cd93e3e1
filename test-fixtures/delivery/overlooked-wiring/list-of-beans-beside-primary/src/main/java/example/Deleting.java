package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
@Primary
public class Deleting implements Handler {
  @Autowired private JdbcTemplate jdbc;

  public void handle(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }
}
