package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    jdbc.update("DELETE FROM waiting WHERE parcel = ?", parcel);
  }
}
