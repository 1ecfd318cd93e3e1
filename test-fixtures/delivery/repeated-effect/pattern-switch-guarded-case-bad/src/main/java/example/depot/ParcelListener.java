package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  sealed interface Scan {}

  record Arrived(String id, int grams) implements Scan {}

  record Left(String id) implements Scan {}

  private final JdbcTemplate jdbc;

  public ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "scans")
  public void onScan(Scan scan) {
    switch (scan) {
      case Arrived(String id, int grams) when grams > 30_000 ->
          jdbc.update("UPDATE freight SET grams = grams + ? WHERE id = ?", grams, id);
      case Arrived arrived ->
          jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", arrived.id());
      case Left(String id) -> jdbc.update("DELETE FROM parcels WHERE id = ?", id);
    }
  }
}
