package dev.eoslint.proofs.programs.duplicatecheckskipswork;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Marks a trip and books its fare in one database transaction. */
public final class Repaired {

  private final DataSource database;

  public Repaired(DataSource database) {
    this.database = database;
  }

  /** Books trips, and passes the current value to {@code step} between any two steps. */
  public void book(
      String brokers, String group, String from, Consumer<String> step, BooleanSupplier running)
      throws SQLException {
    Properties input = new Properties();
    input.put("bootstrap.servers", brokers);
    input.put("group.id", group);
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    input.put("auto.offset.reset", "earliest");
    input.put("max.poll.records", "1");
    input.put("fetch.max.wait.ms", "10");
    try (var consumer =
        new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(from));
      while (running.getAsBoolean()) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
          step.accept(record.value());
          bookOnce(record.value(), step);
          step.accept(record.value());
        }
        consumer.commitSync();
      }
    }
  }

  private void bookOnce(String trip, Consumer<String> step) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement mark =
            connection.prepareStatement("insert into trip (id) values (?) on conflict do nothing");
        PreparedStatement book =
            connection.prepareStatement("insert into fare (trip) values (?)")) {
      connection.setAutoCommit(false);
      mark.setString(1, trip);
      if (mark.executeUpdate() == 0) {
        return;
      }
      step.accept(trip);
      book.setString(1, trip);
      book.executeUpdate();
      connection.commit();
    }
  }
}
