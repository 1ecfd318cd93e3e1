package example;

import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Pilots {
  private final JdbcTemplate jdbc;
  private final org.tides.TideTable tides;

  Pilots(JdbcTemplate jdbc, org.tides.TideTable tides) {
    this.jdbc = jdbc;
    this.tides = tides;
  }

  @KafkaListener(topics = "arrivals")
  void on(String ship) {
    CompletableFuture.runAsync(() -> jdbc.update("UPDATE ships SET piloted = true WHERE name = ?", ship));
    CompletableFuture<Integer> tide = CompletableFuture.supplyAsync(tides::height);
    System.out.println(tide.join());
  }
}
