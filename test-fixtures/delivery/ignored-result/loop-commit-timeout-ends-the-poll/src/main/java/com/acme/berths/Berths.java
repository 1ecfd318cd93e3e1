package com.acme.berths;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

public class Berths {
  public void run(Connection database) throws SQLException {
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(Map.of("group.id", "berths", "enable.auto.commit", "false"));
    consumer.subscribe(List.of("berths"));
    while (true) {
      try {
        for (ConsumerRecord<String, String> berth : consumer.poll(Duration.ofSeconds(1))) {
          try (PreparedStatement update = database.prepareStatement("UPDATE berths SET ship = ? WHERE id = ?")) {
            update.setString(1, berth.value());
            update.setString(2, berth.key());
            update.executeUpdate();
          }
          consumer.commitSync(
              Map.of(new TopicPartition(berth.topic(), berth.partition()), new OffsetAndMetadata(berth.offset() + 1)));
        }
      } catch (KafkaException e) {
        e.printStackTrace();
      }
    }
  }
}
