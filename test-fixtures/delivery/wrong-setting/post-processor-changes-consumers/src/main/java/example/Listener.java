package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  @Autowired private JdbcTemplate jdbc;

  @KafkaListener(topics = "on")
  public void on(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }
}
