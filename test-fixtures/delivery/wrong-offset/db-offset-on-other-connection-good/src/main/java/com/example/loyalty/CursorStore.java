package com.example.loyalty;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.kafka.common.TopicPartition;

class CursorStore {
  private static final String SAVE =
      "INSERT INTO cursors (topic, part, next_offset) VALUES (?, ?, ?) ON CONFLICT (topic, part) DO UPDATE SET next_offset = EXCLUDED.next_offset";
  private final DataSource db;

  CursorStore(DataSource db) {
    this.db = db;
  }

  long load(TopicPartition partition) throws SQLException {
    try (Connection c = db.getConnection();
        PreparedStatement s = c.prepareStatement("SELECT next_offset FROM cursors WHERE topic = ? AND part = ?")) {
      s.setString(1, partition.topic());
      s.setInt(2, partition.partition());
      try (ResultSet rs = s.executeQuery()) {
        return rs.next() ? rs.getLong(1) : 0L;
      }
    }
  }

  void save(Connection c, TopicPartition partition, long next) throws SQLException {
    try (PreparedStatement s = c.prepareStatement(SAVE)) {
      s.setString(1, partition.topic());
      s.setInt(2, partition.partition());
      s.setLong(3, next);
      s.executeUpdate();
    }
  }
}
