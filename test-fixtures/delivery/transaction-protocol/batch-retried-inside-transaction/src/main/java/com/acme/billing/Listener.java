package com.acme.billing;

import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  private final KafkaTemplate<String, String> kafka;

  public Listener(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "payments")
  public void on(List<Payment> batch) {
    for (Payment payment : batch) {
      if (payment.amount() < 0) {
        continue;
      }
      kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).join();
    }
  }
}
