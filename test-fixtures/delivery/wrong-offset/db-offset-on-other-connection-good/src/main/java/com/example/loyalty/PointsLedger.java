package com.example.loyalty;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

public class PointsLedger {
  private final DataSource db;
  private final CursorStore cursors;

  public PointsLedger(DataSource db) {
    this.db = db;
    this.cursors = new CursorStore(db);
  }

  /** One process for each partition. */
  public void follow(int partitionNumber) throws SQLException {
    TopicPartition partition = new TopicPartition("earned-points", partitionNumber);
    try (var consumer = Kafka.consumer()) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, cursors.load(partition));
      while (true) {
        for (var earned : consumer.poll(Duration.ofSeconds(1))) {
          book(partition, earned);
        }
      }
    }
  }

  private void book(TopicPartition partition, ConsumerRecord<String, String> earned) throws SQLException {
    try (Connection c = db.getConnection()) {
      c.setAutoCommit(false);
      try (PreparedStatement add = c.prepareStatement("UPDATE members SET points = points + ? WHERE id = ?")) {
        add.setInt(1, Integer.parseInt(earned.value()));
        add.setString(2, earned.key());
        add.executeUpdate();
        cursors.save(c, partition, earned.offset() + 1);
        c.commit();
      } catch (SQLException | RuntimeException e) {
        c.rollback();
        throw e;
      }
    }
  }
}
