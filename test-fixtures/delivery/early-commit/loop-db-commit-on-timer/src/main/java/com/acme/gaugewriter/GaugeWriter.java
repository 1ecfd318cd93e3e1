package com.acme.gaugewriter;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

public class GaugeWriter {
  private final Consumer<String, String> consumer = Kafka.newConsumer();
  private final DataSource dataSource;

  public GaugeWriter(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("gauges"));
      try (Connection connection = dataSource.getConnection();
          PreparedStatement upsert = connection.prepareStatement(
              "INSERT INTO gauge (id, level) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET level = EXCLUDED.level")) {
        connection.setAutoCommit(false);
        Instant nextCommit = Instant.now().plusSeconds(5);
        while (true) {
          for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
            upsert.setString(1, record.key());
            upsert.setString(2, record.value());
            upsert.executeUpdate();
          }
          if (Instant.now().isAfter(nextCommit)) {
            connection.commit();
            nextCommit = Instant.now().plusSeconds(5);
          }
          consumer.commitSync();
        }
      }
    } finally {
      consumer.close();
    }
  }
}
