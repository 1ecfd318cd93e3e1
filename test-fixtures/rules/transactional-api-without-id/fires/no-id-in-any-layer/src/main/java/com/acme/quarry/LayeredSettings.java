package com.acme.quarry;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public final class LayeredSettings {

  public static void write(String servers, String block) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", servers);
    layer1(settings);
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions(); // expect: transactional-api-without-id (error)
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("blocks", block));
      producer.commitTransaction();
    }
  }

  private static void layer1(Map<String, Object> settings) {
    layer2(settings);
  }

  private static void layer2(Map<String, Object> settings) {
    layer3(settings);
  }

  private static void layer3(Map<String, Object> settings) {
    settings.put("client.id", "quarry");
  }
}
