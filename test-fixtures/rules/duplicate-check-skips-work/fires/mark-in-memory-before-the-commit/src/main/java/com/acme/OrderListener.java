package com.acme;

import java.util.HashSet;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final JdbcTemplate jdbc;
  private final Set<String> done = new HashSet<>();

  @KafkaListener(topics = "orders")
  @Transactional
  public void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String id = order.value();
    if (!done.contains(id)) { // expect: duplicate-check-skips-work
      jdbc.update("INSERT INTO orders (id) VALUES (?) ON CONFLICT DO NOTHING", id);
      done.add(id);
    }
    kafka.send("receipts", order.key());
  }
}
