package com.acme;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

public final class Producers {
  public KafkaProducer<String, String> plain() {
    return new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"));
  }

  public KafkaProducer<String, String> forInvoices() {
    // expect: hardcoded-transactional-id
    return new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092", "transactional.id", "invoices"));
  }
}
