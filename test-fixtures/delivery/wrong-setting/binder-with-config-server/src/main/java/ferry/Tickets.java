package ferry;

import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class Tickets implements Consumer<String> {
  private final JdbcTemplate jdbc;

  Tickets(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void accept(String ticket) {
    jdbc.update("INSERT INTO tickets (id) VALUES (?) ON CONFLICT (id) DO NOTHING", ticket);
  }
}
