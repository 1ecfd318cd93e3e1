package com.acme.loop1334;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

public class Worker {
  private final KafkaConsumer<String, String> consumer;
  private final List<ConsumerRecord<String, String>> buffer;
  private final DataSource dataSource;

  public Worker(DataSource dataSource) {
    this.consumer = new KafkaConsumer<>(consumerSettings());
    this.buffer = new ArrayList<>();
    this.dataSource = dataSource;
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("payments"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        for (ConsumerRecord<String, String> record : records) {
          buffer.add(record);
        }
        if (buffer.size() >= 100 || records.isEmpty()) {
          try (Connection db = dataSource.getConnection();
          PreparedStatement batch = db.prepareStatement("INSERT INTO ledger (id, amount) VALUES (?, ?)")) {
            for (ConsumerRecord<String, String> record : buffer) {
              batch.setString(1, record.key());
              batch.setLong(2, Long.parseLong(record.value()));
              batch.addBatch();
            }
            consumer.commitSync();
            batch.executeBatch();
          }
          buffer.clear();
        }
      }
    } finally {
      consumer.close();
    }
  }

  private static Properties consumerSettings() {
    Properties props = new Properties();
    props.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    props.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
    props.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    props.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    props.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    props.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    props.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    return props;
  }
}
