package com.acme.seeds;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Seeds {
  private final KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"));

  public void sow() {
    for (String seed : List.of("oat", "rye", "flax")) {
      producer.send(new ProducerRecord<>("seeds", seed));
    }
    producer.flush();
  }

  public void beat() throws InterruptedException {
    while (true) {
      producer.send(new ProducerRecord<>("beats", "tick"));
      Thread.sleep(1000);
    }
  }
}
