package example.sharerejectsonoutage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@RequiredArgsConstructor
public class Worker {
  private static final Logger log = LoggerFactory.getLogger(Worker.class);
  private final DataSource source;
  public void run() throws Exception {
    Properties c = new Properties();
    c.put("bootstrap.servers", "kafka:9092");
    c.put("group.id", "share-rejects-on-outage");
    c.put("share.acknowledgement.mode", "explicit");
    try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(c, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("share-rejects-on-outage.in"));
      while (true) {
        for (ConsumerRecord<String, String> r : consumer.poll(Duration.ofSeconds(1))) {
          try {
            store(r);
            consumer.acknowledge(r, AcknowledgeType.ACCEPT);
          } catch (SQLException e) {
            log.error("Failed", e);
            consumer.acknowledge(r, AcknowledgeType.RELEASE);
          }
        }
        consumer.commitSync();
      }
    }
  }
  private void store(ConsumerRecord<String, String> r) throws SQLException {
    try (Connection c = source.getConnection(); PreparedStatement s = c.prepareStatement("insert into bookings (id, body) values (?, ?) on conflict (id) do update set body = excluded.body")) {
      s.setString(1, r.key());
      s.setString(2, r.value());
      s.executeUpdate();
    }
  }
}
