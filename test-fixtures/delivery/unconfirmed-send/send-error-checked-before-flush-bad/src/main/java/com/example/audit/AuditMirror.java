package com.example.audit;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class AuditMirror {
  private final SendErrors errors = new SendErrors();

  public void mirror() {
    try (Consumer<String, String> source = Kafka.consumer();
        Producer<String, String> target = Kafka.producer()) {
      source.subscribe(List.of("audit-events"));
      while (true) {
        for (ConsumerRecord<String, String> event : source.poll(Duration.ofSeconds(1))) {
          target.send(new ProducerRecord<>("audit-archive", event.key(), event.value()), errors);
        }
        errors.throwIfAny();
        target.flush();
        source.commitSync();
      }
    }
  }
}
