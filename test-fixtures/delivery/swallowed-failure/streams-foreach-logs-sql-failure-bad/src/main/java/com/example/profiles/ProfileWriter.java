package com.example.profiles;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class ProfileWriter {
  private static final Logger log = LoggerFactory.getLogger(ProfileWriter.class);
  private final DataSource db;

  ProfileWriter(DataSource db) {
    this.db = db;
  }

  void write(String user, String profile) {
    try (Connection c = db.getConnection();
        PreparedStatement s = c.prepareStatement("INSERT INTO profiles (id, doc) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET doc = EXCLUDED.doc")) {
      s.setString(1, user);
      s.setString(2, profile);
      s.executeUpdate();
    } catch (SQLException e) {
      log.error("Could not export profile {}", user, e);
    }
  }
}
