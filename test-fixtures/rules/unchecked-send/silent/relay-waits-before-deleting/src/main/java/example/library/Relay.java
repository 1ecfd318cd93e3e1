package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** A row leaves the outbox only after its send is confirmed. */
@Service
class Relay {

  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  Relay(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 500)
  void relay() {
    for (String id : jdbc.queryForList("SELECT id FROM outbox LIMIT 50", String.class)) {
      kafka.send("loans-closed", id).join();
      jdbc.update("DELETE FROM outbox WHERE id = ?", id);
    }
  }
}
