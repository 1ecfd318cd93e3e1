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
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** After a failure, every partition of the poll is rewound and nothing is committed. */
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

  void run() {
    consumer.subscribe(List.of("returns"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      try {
        for (ConsumerRecord<String, String> record : records) {
          store(record);
        }
        consumer.commitSync();
      } catch (SQLException e) {
        for (TopicPartition partition : records.partitions()) {
          consumer.seek(partition, records.records(partition).get(0).offset());
        }
      }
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
