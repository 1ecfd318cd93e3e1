package com.example.vineyard;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

public class TankMonitor {
  private static final Logger log = LoggerFactory.getLogger(TankMonitor.class);
  private final KafkaConsumer<String, String> consumer = Kafka.consumer();
  private final Progress progress = new Progress(consumer);
  private final JdbcTemplate jdbc;

  public TankMonitor(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void consume() {
    try {
      consumer.subscribe(List.of("tank-readings"), progress);
      while (true) {
        for (ConsumerRecord<String, String> reading : consumer.poll(Duration.ofMillis(100))) {
          progress.note(reading);
          jdbc.update("INSERT INTO readings (id, body) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", reading.key(), reading.value());
        }
        progress.commit();
      }
    } catch (WakeupException e) {
      log.info("Shutting down");
    } finally {
      try {
        progress.commit();
      } finally {
        consumer.close();
      }
    }
  }

  public void shutdown() {
    consumer.wakeup();
  }
}
