package example;

import org.aspectj.lang.annotation.AfterReturning;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Aspect
@Component
public class Audit {
  @Autowired private JdbcTemplate jdbc;

  @AfterReturning("execution(public void example.Carts.audited(String))")
  public void count() {
    jdbc.update("update totals set calls = calls + 1");
  }
}
