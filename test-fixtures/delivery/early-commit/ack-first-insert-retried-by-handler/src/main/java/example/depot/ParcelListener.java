package example.depot;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel, Acknowledgment ack) {
    ack.acknowledge();
    jdbc.update("INSERT INTO scans (parcel) VALUES (?)", parcel);
  }
}
