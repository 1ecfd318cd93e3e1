package example.depot;

import java.util.List;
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

  @KafkaListener(topics = "parcels", batch = "true")
  @Transactional
  public void onParcels(List<ConsumerRecord<String, String>> records) {
    for (int i = 0; i < records.size(); i++) {
      ConsumerRecord<String, String> record = records.get(i);
      String id = record.topic() + "-" + record.offset();
      if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1) {
        jdbc.update("INSERT INTO scans (parcel) VALUES (?)", record.value());
      }
    }
  }
}
