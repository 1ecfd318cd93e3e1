package example.library;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The first failure is remembered and thrown before the commit. */
final class Returns {

  private final KafkaConsumer<String, String> consumer;
  private final DataSource database;

  Returns(String servers, DataSource database) {
    Properties in = new Properties();
    in.put("bootstrap.servers", servers);
    in.put("group.id", "library");
    in.put("auto.offset.reset", "earliest");
    in.put("enable.auto.commit", "false");
    consumer = new KafkaConsumer<>(in, new StringDeserializer(), new StringDeserializer());
    this.database = database;
  }

  void run() throws SQLException {
    consumer.subscribe(List.of("returns"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      SQLException failure = null;
      for (ConsumerRecord<String, String> record : records) {
        try {
          store(record);
        } catch (SQLException e) {
          failure = failure == null ? e : failure;
        }
      }
      if (failure != null) {
        throw failure;
      }
      consumer.commitSync();
    }
  }

  private void store(ConsumerRecord<String, String> record) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement("UPDATE loans SET returned = TRUE WHERE id = ?")) {
      update.setString(1, record.key());
      update.executeUpdate();
    }
  }
}
