package example.depot;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  public ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parcels", batch = "true")
  public void onParcels(List<String> parcels, Acknowledgment ack) {
    for (int index = 0; index < parcels.size(); index++) {
      jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcels.get(index));
      ack.acknowledge(Math.min(index + 1, parcels.size() - 1));
    }
  }
}
