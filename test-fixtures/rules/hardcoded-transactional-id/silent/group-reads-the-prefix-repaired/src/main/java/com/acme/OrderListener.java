package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    kafka.send("receipts", order.key());
  }
}
