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
      producer.initTransactions();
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
    layer4(settings);
  }

  private static void layer4(Map<String, Object> settings) {
    layer5(settings);
  }

  private static void layer5(Map<String, Object> settings) {
    layer6(settings);
  }

  private static void layer6(Map<String, Object> settings) {
    layer7(settings);
  }

  private static void layer7(Map<String, Object> settings) {
    layer8(settings);
  }

  private static void layer8(Map<String, Object> settings) {
    layer9(settings);
  }

  private static void layer9(Map<String, Object> settings) {
    layer10(settings);
  }

  private static void layer10(Map<String, Object> settings) {
    settings.put("transactional.id", "quarry-" + System.getenv("POD_NAME"));
  }
}
