package ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
class Trips {

  record Trip(String id, String rider) {}

  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips", groupId = "ferry")
  @Transactional("transactionManager")
  public void on(Trip trip) {
    if (jdbc.update("INSERT INTO trip (id) VALUES (?) ON CONFLICT (id) DO UPDATE SET seen = now()", trip.id()) > 0) {
      jdbc.update("UPDATE rider SET trips = trips + 1 WHERE id = ?", trip.rider()); // expect: external-effect-in-transaction
    }
    kafka.send("tickets", trip.rider());
  }
}
