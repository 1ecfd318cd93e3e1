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

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String id = String.valueOf(order.offset());
    if (jdbc.queryForObject("SELECT count(*) FROM inbox WHERE id = ?", Integer.class, id) == 0) { // expect: duplicate-check-skips-work
      jdbc.update("DELETE FROM carts WHERE id = ?", order.key());
      jdbc.update("INSERT INTO inbox (id) VALUES (?)", id);
    }
    kafka.send("receipts", order.key());
  }
}
