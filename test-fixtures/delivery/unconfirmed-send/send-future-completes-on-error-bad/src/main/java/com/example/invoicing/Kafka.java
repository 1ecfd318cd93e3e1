package com.example.invoicing;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

final class Kafka {
  private Kafka() {}

  static KafkaProducer<String, String> producer() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("acks", "all");
    config.put("enable.idempotence", "true");
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }
}
