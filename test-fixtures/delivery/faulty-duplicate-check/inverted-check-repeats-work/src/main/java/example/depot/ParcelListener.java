package example.depot;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "parcels")
  @Transactional
  public void onParcel(ConsumerRecord<String, String> record) {
    if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", record.key()) == 1) {
      return;
    }
    jdbc.update("INSERT INTO scans (parcel) VALUES (?)", record.value());
  }
}
