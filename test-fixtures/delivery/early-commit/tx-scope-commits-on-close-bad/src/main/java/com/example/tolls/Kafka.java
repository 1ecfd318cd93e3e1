package com.example.tolls;

import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

final class Kafka {
  private Kafka() {}

  static KafkaConsumer<String, String> consumer() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("group.id", "tolls");
    config.put("enable.auto.commit", "false");
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed");
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  static KafkaProducer<String, String> producer() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("acks", "all");
    config.put("enable.idempotence", "true");
    config.put("transactional.id", "tolls-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }
}
