package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;
  private final RestTemplate shop;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String id = order.topic() + "-" + order.partition() + "-" + order.offset();
    jdbc.update("INSERT INTO mails (id, recipient) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", id, order.value());
    shop.delete("/carts/{id}", order.key());
    kafka.send("receipts", order.key());
  }
}
