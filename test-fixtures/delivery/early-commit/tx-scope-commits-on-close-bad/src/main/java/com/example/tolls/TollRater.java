package com.example.tolls;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

public class TollRater {
  private final DataSource tariffs;

  public TollRater(DataSource tariffs) {
    this.tariffs = tariffs;
  }

  public void rate() throws SQLException {
    try (var consumer = Kafka.consumer(); var producer = Kafka.producer()) {
      producer.initTransactions();
      consumer.subscribe(Set.of("passages"));
      for (;;) {
        for (var passage : consumer.poll(Duration.ofMillis(500))) {
          try (TransactionScope scope = new TransactionScope(producer)) {
            var partition = new TopicPartition(passage.topic(), passage.partition());
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(passage.offset() + 1)), consumer.groupMetadata());
            producer.send(new ProducerRecord<>("toll-charges", passage.key(), tariffOf(passage.value())));
          }
        }
      }
    }
  }

  private String tariffOf(String gate) throws SQLException {
    try (Connection db = tariffs.getConnection();
        PreparedStatement query = db.prepareStatement("SELECT cents FROM tariffs WHERE gate = ?")) {
      query.setString(1, gate);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? row.getString(1) : "0";
      }
    }
  }
}
