package com.acme;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;

public final class Sacks {
  public static KafkaProducer<String, String> producer() {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("acks", "all");
    // Clients before 2.1 have no such key.
    settings.put("delivery.timeout.ms", "5000");
    return new KafkaProducer<>(settings);
  }
}
