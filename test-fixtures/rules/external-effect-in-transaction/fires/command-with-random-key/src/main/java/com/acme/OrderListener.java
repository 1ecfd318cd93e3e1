package com.acme;

import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final Gateway gateway;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    gateway.charge(order.value(), UUID.randomUUID().toString()); // expect: external-effect-in-transaction
    kafka.send("receipts", order.key());
  }

  interface Gateway {
    void charge(String order, String idempotencyKey);
  }
}
