package com.acme.usagecounter;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

public class UsageCounter {
  private final Consumer<String, String> consumer = Kafka.newConsumer();
  private final DataSource dataSource;

  public UsageCounter(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("usage"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        try (Connection connection = dataSource.getConnection()) {
          connection.setAutoCommit(false);
          for (ConsumerRecord<String, String> record : records) {
            count(connection, record);
            saveOffset(connection, new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
          }
          connection.commit();
        }
        consumer.commitSync();
      }
    } finally {
      consumer.close();
    }
  }

  private static void count(Connection connection, ConsumerRecord<String, String> record) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement("UPDATE subscription SET used_bytes = used_bytes + ? WHERE id = ?")) {
      update.setLong(1, Long.parseLong(record.value()));
      update.setString(2, record.key());
      update.executeUpdate();
    }
  }

  private static void saveOffset(Connection connection, TopicPartition partition, long next) throws SQLException {
    try (PreparedStatement upsert = connection.prepareStatement(
        "INSERT INTO consumer_offset (topic, partition_no, next_offset) VALUES (?, ?, ?)"
            + " ON CONFLICT (topic, partition_no) DO UPDATE SET next_offset = EXCLUDED.next_offset")) {
      upsert.setString(1, partition.topic());
      upsert.setInt(2, partition.partition());
      upsert.setLong(3, next);
      upsert.executeUpdate();
    }
  }
}
