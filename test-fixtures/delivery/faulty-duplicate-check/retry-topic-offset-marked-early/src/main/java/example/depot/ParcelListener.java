package example.depot;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.stereotype.Component;

@Component
public class ParcelListener {
  private final JdbcTemplate jdbc;

  ParcelListener(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @RetryableTopic
  @KafkaListener(topics = "parcels")
  public void onParcel(ConsumerRecord<String, String> record) {
    String id = record.topic() + "-" + record.partition() + "-" + record.offset();
    if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1) {
      jdbc.update("INSERT INTO scans (parcel) VALUES (?)", record.value());
    }
  }
}
