package com.example.grid;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;

class IntervalDao {
  private static final int CHUNK = 100;
  private final DataSource db;

  IntervalDao(DataSource db) {
    this.db = db;
  }

  void saveAll(Iterable<ConsumerRecord<String, String>> intervals) throws SQLException {
    try (Connection connection = db.getConnection()) {
      connection.setAutoCommit(false);
      try (PreparedStatement insert = connection.prepareStatement("INSERT INTO intervals (id, kwh) VALUES (?, ?) ON CONFLICT (id) DO NOTHING")) {
        int count = 0;
        for (ConsumerRecord<String, String> interval : intervals) {
          insert.setString(1, interval.key());
          insert.setString(2, interval.value());
          insert.addBatch();
          if (++count % CHUNK == 0) {
            insert.executeBatch();
          }
        }
        connection.commit();
      } catch (SQLException e) {
        connection.rollback();
        throw e;
      }
    }
  }
}
