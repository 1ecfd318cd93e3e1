package com.example.library;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.jdbc.core.JdbcTemplate;

public class CatalogSync {
  private final JdbcTemplate jdbc;

  public CatalogSync(DataSource dataSource) {
    this.jdbc = new JdbcTemplate(dataSource);
  }

  public void sync(String brokers) {
    Properties props = new Properties();
    props.setProperty("bootstrap.servers", brokers);
    props.setProperty("group.id", "catalog-sync");
    props.setProperty("auto.offset.reset", "earliest");
    props.setProperty("isolation.level", "read_committed");
    props.setProperty("enable.auto.commit", "false");
    props.setProperty("key.deserializer", StringDeserializer.class.getName());
    props.setProperty("value.deserializer", StringDeserializer.class.getName());
    try (Consumer<String, String> titles = new KafkaConsumer<>(props)) {
      titles.subscribe(List.of("titles"));
      while (true) {
        titles.poll(Duration.ofSeconds(2)).forEach(this::store);
        titles.commitSync();
      }
    }
  }

  private void store(ConsumerRecord<String, String> title) {
    jdbc.update("INSERT INTO titles (isbn, marc) VALUES (?, ?) ON CONFLICT (isbn) DO UPDATE SET marc = EXCLUDED.marc", title.key(), title.value());
  }
}
