package com.example.depot;

import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs as a single instance. */
public class StockProjection {
  private static final String TOPIC = "stock-movements";
  private final JdbcTemplate jdbc;
  private final TransactionTemplate tx;

  public StockProjection(DataSource db) {
    jdbc = new JdbcTemplate(db);
    tx = new TransactionTemplate(new DataSourceTransactionManager(db));
  }

  public void project() {
    try (Consumer<String, String> consumer = Kafka.consumer()) {
      List<TopicPartition> partitions = consumer.partitionsFor(TOPIC).stream().map(p -> new TopicPartition(TOPIC, p.partition())).toList();
      consumer.assign(partitions);
      for (TopicPartition partition : partitions) {
        List<Long> saved = jdbc.queryForList("SELECT kafka_offset FROM checkpoints WHERE part = ?", Long.class, partition.partition());
        if (saved.isEmpty()) {
          consumer.seekToBeginning(List.of(partition));
        } else {
          consumer.seek(partition, saved.get(0) + 1);
        }
      }
      while (true) {
        consumer.poll(Duration.ofMillis(500)).forEach(movement -> tx.executeWithoutResult(status -> apply(movement)));
      }
    }
  }

  private void apply(ConsumerRecord<String, String> movement) {
    jdbc.update("UPDATE stock SET quantity = quantity + ? WHERE sku = ?", Long.parseLong(movement.value()), movement.key());
    jdbc.update(
        "INSERT INTO checkpoints (part, kafka_offset) VALUES (?, ?) ON CONFLICT (part) DO UPDATE SET kafka_offset = EXCLUDED.kafka_offset",
        movement.partition(),
        movement.offset() + 1);
  }
}
