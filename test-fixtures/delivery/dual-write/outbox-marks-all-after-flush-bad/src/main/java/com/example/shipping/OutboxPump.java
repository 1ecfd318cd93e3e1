package com.example.shipping;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

public class OutboxPump {
  private static final Logger log = LoggerFactory.getLogger(OutboxPump.class);
  private final Producer<String, String> producer = Kafka.producer();
  private final JdbcTemplate jdbc;

  record Row(long id, String shipment, String payload) {}

  public OutboxPump(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void pump() {
    List<Row> rows = jdbc.query(
        "SELECT id, shipment, payload FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 200",
        (rs, n) -> new Row(rs.getLong("id"), rs.getString("shipment"), rs.getString("payload")));
    Queue<Long> finished = new ConcurrentLinkedQueue<>();
    for (Row row : rows) {
      producer.send(new ProducerRecord<>("shipment-events", row.shipment(), row.payload()), (metadata, error) -> {
        if (error != null) {
          log.error("Outbox row {} was not published", row.id(), error);
        }
        finished.add(row.id());
      });
    }
    producer.flush();
    for (Long id : finished) {
      jdbc.update("UPDATE outbox SET published_at = now() WHERE id = ?", id);
    }
  }
}
