package com.acme.pacedrelay;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

final class Kafka {
  static Consumer<String, String> newConsumer() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("group.id", "paced-relay");
    config.put("enable.auto.commit", "false");
    config.put("auto.offset.reset", "earliest");
    config.put("isolation.level", "read_committed");
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  static Producer<String, String> newProducer() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("acks", "all");
    config.put("enable.idempotence", "true");
    config.put("transactional.id", "paced-relay-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }
}
