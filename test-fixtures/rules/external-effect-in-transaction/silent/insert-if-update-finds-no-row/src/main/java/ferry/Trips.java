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
    if (jdbc.update("UPDATE trip SET rider = ? WHERE id = ?", trip.rider(), trip.id()) == 0) {
      jdbc.update("INSERT INTO trip (id, rider) VALUES (?, ?)", trip.id(), trip.rider());
    }
    kafka.send("tickets", trip.rider());
  }
}
