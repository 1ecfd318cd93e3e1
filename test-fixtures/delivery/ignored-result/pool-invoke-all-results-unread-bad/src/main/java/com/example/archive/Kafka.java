package com.example.archive;

import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

final class Kafka {
  private Kafka() {}

  static KafkaConsumer<String, String> consumer() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("group.id", "archive");
    config.put("enable.auto.commit", "false");
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed");
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }
}
