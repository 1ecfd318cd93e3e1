package dev.eoslint.proofs.programs.duplicatecheckskipssend;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Books a trip once, and sends again only for the partition and offset that has booked it. */
public final class SameOffset {

  private final DataSource database;

  public SameOffset(DataSource database) {
    this.database = database;
  }

  /** Relays records, and passes the current value to {@code step} between any two steps. */
  public void relay(
      String brokers,
      String group,
      String from,
      String to,
      Consumer<String> step,
      BooleanSupplier running)
      throws SQLException {
    Properties input = new Properties();
    input.put("bootstrap.servers", brokers);
    input.put("group.id", group);
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    input.put("auto.offset.reset", "earliest");
    input.put("max.poll.records", "1");
    input.put("fetch.max.wait.ms", "10");
    Properties output = new Properties();
    output.put("bootstrap.servers", brokers);
    output.put("transactional.id", group + "-" + System.getenv("HOSTNAME"));
    var producer = new KafkaProducer<>(output, new StringSerializer(), new StringSerializer());
    try (var consumer =
        new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer())) {
      producer.initTransactions();
      consumer.subscribe(List.of(from));
      while (running.getAsBoolean()) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
        if (records.isEmpty()) {
          continue;
        }
        producer.beginTransaction();
        for (ConsumerRecord<String, String> record : records) {
          if (bookOnce(record, step).equals(positionOf(record))) {
            step.accept(record.value());
            producer.send(new ProducerRecord<>(to, record.key(), record.value()));
            step.accept(record.value());
          }
        }
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        records.forEach(record -> step.accept(record.value()));
        producer.commitTransaction();
      }
    } finally {
      // Without a timeout, closing stalls if the open transaction is still empty.
      producer.close(Duration.ofMillis(500));
    }
  }

  private static String positionOf(ConsumerRecord<String, String> record) {
    return record.partition() + "@" + record.offset();
  }

  /** Returns the position of the record that has booked the trip. */
  private String bookOnce(ConsumerRecord<String, String> record, Consumer<String> step)
      throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement mark =
            connection.prepareStatement(
                "insert into trip (id, booked_at) values (?, ?) on conflict do nothing");
        PreparedStatement known =
            connection.prepareStatement("select booked_at from trip where id = ?");
        PreparedStatement book = connection.prepareStatement("update till set fares = fares + 1")) {
      connection.setAutoCommit(false);
      mark.setString(1, record.value());
      mark.setString(2, positionOf(record));
      if (mark.executeUpdate() == 0) {
        known.setString(1, record.value());
        try (ResultSet row = known.executeQuery()) {
          row.next();
          return row.getString(1);
        }
      }
      step.accept(record.value());
      book.executeUpdate();
      step.accept(record.value());
      connection.commit();
      return positionOf(record);
    }
  }
}
