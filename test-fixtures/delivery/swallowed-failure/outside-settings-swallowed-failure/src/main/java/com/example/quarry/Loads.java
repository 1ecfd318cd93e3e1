package com.example.quarry;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public class Loads {
  public void run(Properties outside, Connection database) {
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(outside);
    consumer.subscribe(List.of("loads"));
    while (true) {
      for (ConsumerRecord<String, String> load : consumer.poll(Duration.ofSeconds(1))) {
        try (PreparedStatement update =
            database.prepareStatement("UPDATE loads SET weighed = TRUE WHERE id = ?")) {
          update.setString(1, load.key());
          update.executeUpdate();
        } catch (SQLException e) {
          e.printStackTrace();
        }
      }
    }
  }
}
