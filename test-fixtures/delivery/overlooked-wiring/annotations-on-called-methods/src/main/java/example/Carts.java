package example;

import com.vendor.aop.Quietly;
import io.micrometer.core.annotation.Timed;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Carts {
  @Autowired private JdbcTemplate jdbc;

  @Timed
  public void timed(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  @Reviewed
  public void own(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  @Quietly
  public void foreign(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  @Lenient
  public void composed(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }

  @Cacheable("carts")
  public void cached(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }
}
