package com.acme.billing;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  private final PaymentService paymentService;
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;

  public Listener(PaymentService paymentService, KafkaTemplate<String, String> kafka, JdbcTemplate jdbc) {
    this.paymentService = paymentService;
    this.kafka = kafka;
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "payments")
  public void on(ConsumerRecord<String, String> record) {
    paymentService.handle(record);
    if (Long.parseLong(record.value()) >= 0) {
      kafka.send("invoices2", record.key(), record.value());
    } else {
      jdbc.update("INSERT INTO orders (id, amount) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount", record.key(), Long.parseLong(record.value()));
    }
    kafka.send("invoices3", record.key(), record.value());
  }
}
