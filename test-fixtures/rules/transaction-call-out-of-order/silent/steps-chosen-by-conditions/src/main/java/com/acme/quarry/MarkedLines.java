package com.acme.quarry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public final class MarkedLines {

  public static void write(String servers, List<String> lines) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", servers);
    settings.put("transactional.id", "quarry-" + System.getenv("POD_NAME"));
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (String line : lines) {
        if (line.startsWith("HEAD")) {
          producer.beginTransaction();
        } else if (line.startsWith("TAIL")) {
          producer.commitTransaction();
        } else {
          producer.send(new ProducerRecord<>("blocks", line));
        }
      }
    }
  }
}
