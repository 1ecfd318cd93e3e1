package com.acme;

import com.acme.sdk.Booking;
import com.acme.sdk.Ledger;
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

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    String idempotencyKey = order.key();
    ledger.book(new Booking(order.value(), idempotencyKey));
    kafka.send("receipts", order.key());
  }
}
