package com.acme.mileagebooker;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class MileageBooker {
  private static final Logger log = LoggerFactory.getLogger(MileageBooker.class);
  private final Consumer<String, String> consumer = Kafka.newConsumer();
  private final DataSource dataSource;
  private static final String UNIQUE_VIOLATION = "23505";

  public MileageBooker(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("flown-miles"));
      while (true) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
          apply(record);
        }
        consumer.commitSync();
      }
    } finally {
      consumer.close();
    }
  }

  private void apply(ConsumerRecord<String, String> record) throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      connection.setAutoCommit(false);
      try (PreparedStatement insert = connection.prepareStatement("INSERT INTO processed_event (event_id) VALUES (?)")) {
        insert.setString(1, record.topic() + "/" + record.partition() + "/" + record.offset());
        insert.executeUpdate();
        addMiles(connection, record);
        connection.commit();
      } catch (SQLException e) {
        connection.rollback();
        if (!UNIQUE_VIOLATION.equals(e.getSQLState())) {
          throw e;
        }
        log.debug("Already processed: offset {}", record.offset());
      }
    }
  }

  private static void addMiles(Connection connection, ConsumerRecord<String, String> record) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement("UPDATE traveller SET miles = miles + ? WHERE id = ?")) {
      update.setLong(1, Long.parseLong(record.value()));
      update.setString(2, record.key());
      update.executeUpdate();
    }
  }
}
