package com.example.audit;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class AuditListener {
  private final AuditWriter writer;

  AuditListener(AuditWriter writer) {
    this.writer = writer;
  }

  @KafkaListener(topics = "audit-entries", batch = "true")
  void onEntries(List<ConsumerRecord<String, String>> entries) {
    List<Object[]> rows = new ArrayList<>();
    for (ConsumerRecord<String, String> entry : entries) {
      rows.add(new Object[] {entry.topic() + "-" + entry.partition() + "-" + entry.offset(), entry.value()});
    }
    writer.write(rows);
  }
}
