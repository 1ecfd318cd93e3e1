package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
public class Listener {
  @Autowired private RestTemplate rest;
  @Autowired private JdbcTemplate jdbc;

  @KafkaListener(topics = "remote")
  public void remote(String id) {
    rest.delete("http://carts/carts/" + id);
  }

  @KafkaListener(topics = "local")
  public void local(String id) {
    jdbc.update("delete from carts where id = ?", id);
  }
}
