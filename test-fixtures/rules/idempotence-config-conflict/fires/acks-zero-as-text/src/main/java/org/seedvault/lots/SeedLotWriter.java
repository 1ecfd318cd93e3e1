package org.seedvault.lots;

import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

class SeedLotWriter {

  private final KafkaProducer<String, String> producer;

  SeedLotWriter(String servers) {
    producer = new KafkaProducer<>(settings(servers));
  }

  private static Properties settings(String servers) {
    Properties settings = new Properties();
    settings.setProperty("bootstrap.servers", servers);
    settings.setProperty(
        "key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
    settings.setProperty(
        "value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
    settings.setProperty("acks", "0"); // expect: idempotence-config-conflict (error)
    settings.setProperty("enable.idempotence", "true");
    return settings;
  }

  Future<?> register(String lot, String state) {
    return producer.send(
        new ProducerRecord<>("seed-lots", lot, state),
        (metadata, failure) -> {
          if (failure != null) {
            throw new IllegalStateException("Not sent: " + lot, failure);
          }
        });
  }

  void stop() {
    producer.close();
  }
}
