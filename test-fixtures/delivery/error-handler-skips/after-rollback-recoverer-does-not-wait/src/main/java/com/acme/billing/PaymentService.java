package com.acme.billing;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class PaymentService {
  private final KafkaTemplate<String, String> kafka;

  public PaymentService(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  public void handle(ConsumerRecord<String, String> record) {
    kafka.send("invoices", record.key(), record.value());
  }
}
