package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    jdbc.update("UPDATE shop SET sold = sold + 1 WHERE id = ? AND status = 'OPEN'", order.key()); // expect: external-effect-in-transaction
    kafka.send("receipts", order.key());
  }
}
