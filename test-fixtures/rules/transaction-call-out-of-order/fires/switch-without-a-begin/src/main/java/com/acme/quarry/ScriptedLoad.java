package com.acme.quarry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

public final class ScriptedLoad {

  public static void write(String servers, List<String> steps) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", servers);
    settings.put("transactional.id", "quarry-" + System.getenv("POD_NAME"));
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (String step : steps) {
        switch (step) {
          case "commit" -> producer.commitTransaction(); // expect: transaction-call-out-of-order (error)
          default -> System.out.println(step);
        }
      }
    }
  }
}
