package com.example.insurance;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class PolicyOutbox {
  private final KafkaProducer<String, String> producer = Kafka.producer();
  private final DataSource db;

  public PolicyOutbox(DataSource db) {
    this.db = db;
  }

  /** Returns whether there was an event. */
  public boolean publishNext() throws Exception {
    try (Connection c = db.getConnection()) {
      c.setAutoCommit(false);
      try (PreparedStatement next = c.prepareStatement("SELECT id, policy, body FROM outbox_events ORDER BY id LIMIT 1 FOR UPDATE");
          PreparedStatement delete = c.prepareStatement("DELETE FROM outbox_events WHERE id = ?");
          ResultSet row = next.executeQuery()) {
        if (!row.next()) {
          c.rollback();
          return false;
        }
        var event = new ProducerRecord<>("policy-events", row.getString("policy"), row.getString("body"));
        delete.setLong(1, row.getLong("id"));
        delete.executeUpdate();
        c.commit();
        producer.send(event).get();
        return true;
      } catch (Exception e) {
        c.rollback();
        throw e;
      }
    }
  }
}
