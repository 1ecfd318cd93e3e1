package com.acme;

import com.acme.sdk.Ledger;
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
  private final Ledger ledger;
  private final OrderRepository orders;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    if (!orders.existsById(order.key())) {
      ledger.book(order.value()); // expect: external-effect-in-transaction
    }
    kafka.send("receipts", order.key());
  }
}
