package com.example.adserver;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.springframework.jdbc.core.JdbcTemplate;

public class ImpressionLoader implements ConsumerRebalanceListener {
  private final KafkaConsumer<String, String> consumer = Kafka.consumer();
  private final List<Object[]> rows = new ArrayList<>();
  private final JdbcTemplate warehouse;
  private volatile boolean open = true;

  public ImpressionLoader(JdbcTemplate warehouse) {
    this.warehouse = warehouse;
  }

  public void load() {
    try (consumer) {
      consumer.subscribe(List.of("impressions"), this);
      while (open) {
        ConsumerRecords<String, String> polled = consumer.poll(Duration.ofSeconds(1));
        for (ConsumerRecord<String, String> impression : polled) {
          rows.add(new Object[] {impression.key(), impression.value()});
        }
        if (rows.size() >= 2000 || polled.isEmpty()) {
          write();
          consumer.commitSync();
        }
      }
    }
  }

  private void write() {
    if (rows.isEmpty()) {
      return;
    }
    warehouse.batchUpdate("INSERT INTO impressions (id, payload) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", rows);
    rows.clear();
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    consumer.commitSync();
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    write();
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

  public void stop() {
    open = false;
  }
}
