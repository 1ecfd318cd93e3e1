package example;

import com.vendor.hooks.Hook;
import org.springframework.jdbc.core.JdbcTemplate;

public class Counting implements Hook {
  private final JdbcTemplate jdbc;

  Counting(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void fire() {
    jdbc.update("update totals set calls = calls + 1");
  }
}
