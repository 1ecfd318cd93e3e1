package example;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Orders {
  private static final Logger log = LoggerFactory.getLogger(Orders.class);
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Orders(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "orders", groupId = "shop")
  void on(String order) {
    try {
      store(order);
    } catch (Exception e) {
      log.warn("Not stored", e);
    }
    passOn(order);
  }

  private void store(String order) {
    jdbc.update("INSERT INTO orders (id) VALUES (?) ON CONFLICT DO NOTHING", order);
  }

  private void passOn(String order) {
    kafka.send("orders-b", order).join();
  }
}
