package com.acme;

import module java.base;
import module kafka.clients;

public final class Feed {
  private final Producer<String, String> producer;

  public Feed() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("enable.idempotence", "true");
    config.put(ProducerConfig.ACKS_CONFIG, "1"); // expect: idempotence-config-conflict (error)
    this(config);
  }

  private Feed(Map<String, Object> config) {
    producer = new KafkaProducer<>(config);
  }

  static void main() {
    new Feed().producer.close();
  }
}
