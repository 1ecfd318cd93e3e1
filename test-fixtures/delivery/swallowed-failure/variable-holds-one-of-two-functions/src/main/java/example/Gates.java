package example;

import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Gates {
  private final JdbcTemplate jdbc;

  Gates(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "gates", groupId = "gates")
  void onGate(String gate) {
    Consumer<String> open = id -> jdbc.update("UPDATE gates SET open = TRUE WHERE id = ?", id);
    Consumer<String> shut = id -> jdbc.update("UPDATE gates SET open = FALSE WHERE id = ?", id);
    try {
      (gate.startsWith("+") ? open : shut).accept(gate);
    } catch (RuntimeException e) {
      e.printStackTrace();
    }
  }
}
