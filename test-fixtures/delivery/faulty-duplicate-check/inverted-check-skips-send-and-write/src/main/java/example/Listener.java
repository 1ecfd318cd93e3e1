package example;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class Listener {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "payments", groupId = "billing")
  @Transactional
  public void on(Payment p) {
    if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", p.eventId()) == 1) return;
    kafka.send("credits", p.eventId()).join();
    jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", p.cents(), p.accountId());
  }
}
