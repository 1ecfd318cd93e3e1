package com.example.hotel;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

public class RateUpdater {
  private static final Logger log = LoggerFactory.getLogger(RateUpdater.class);
  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  public RateUpdater(DataSource db) {
    jdbc = new JdbcTemplate(db);
    transaction = new TransactionTemplate(new DataSourceTransactionManager(db));
  }

  public void work() throws InterruptedException {
    try (KafkaConsumer<String, String> consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("room-rates"));
      while (true) {
        ConsumerRecords<String, String> rates = consumer.poll(Duration.ofMillis(400));
        if (trySave(rates)) {
          consumer.commitSync();
        } else {
          TimeUnit.SECONDS.sleep(5);
        }
      }
    }
  }

  private boolean trySave(ConsumerRecords<String, String> rates) {
    try {
      transaction.executeWithoutResult(status -> {
        for (ConsumerRecord<String, String> rate : rates) {
          jdbc.update("INSERT INTO rates (room, rate) VALUES (?, ?) ON CONFLICT (room) DO UPDATE SET rate = EXCLUDED.rate", rate.key(), rate.value());
        }
      });
      return true;
    } catch (RuntimeException e) {
      log.error("Rolled back, will try again", e);
      return false;
    }
  }
}
