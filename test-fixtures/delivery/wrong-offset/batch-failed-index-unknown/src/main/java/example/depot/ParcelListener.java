package example.depot;

import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  public ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parcels", batch = "true")
  public void onParcels(List<String> parcels) {
    for (int index = 0; index < parcels.size(); index++) {
      try {
        jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcels.get(index));
      } catch (DataAccessException failure) {
        throw new BatchListenerFailedException("Not stored", failure, Integer.getInteger("index"));
      }
    }
  }
}
