package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Carts {
  @Autowired private JdbcTemplate jdbc;

  public void plain(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  public void quiet(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  @Transactional
  public void quietInTransaction(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  public void audited(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }
}
