package com.harbour.canteen;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

public class MealLoop {

  public void run(DataSource database) throws SQLException {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("group.id", "canteen");
    settings.put("enable.auto.commit", "false");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("meals"));
      while (true) {
        for (ConsumerRecord<String, String> meal : consumer.poll(Duration.ofSeconds(1))) {
          book(meal, database);
        }
        consumer.commitSync();
      }
    }
  }

  private void book(ConsumerRecord<String, String> meal, DataSource database) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement mark =
            connection.prepareStatement(
                "INSERT INTO seen_meal (id) VALUES (?) ON CONFLICT DO NOTHING");
        PreparedStatement count =
            connection.prepareStatement("UPDATE badge SET meals = meals + 1 WHERE id = ?")) {
      connection.setAutoCommit(false);
      mark.setString(1, meal.topic() + "/" + meal.partition() + "/" + meal.offset());
      if (mark.executeUpdate() > 0) {
        count.setString(1, meal.key());
        count.executeUpdate();
      }
      connection.commit();
    }
  }
}
