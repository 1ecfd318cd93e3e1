package com.acme;

import com.acme.sdk.OrderRepository;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final OrderRepository orders;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    if (!orders.existsById(order.key())) {
      orders.save(order.value());
    }
    kafka.send("receipts", order.key());
  }
}
