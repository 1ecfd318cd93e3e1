package com.acme;

import com.acme.sdk.Booking;
import com.acme.sdk.Pricing;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final Pricing pricing;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    Booking booking = Booking.parse(order.value());
    booking.applyDiscount(pricing.getDiscount());
    kafka.send("receipts", order.key());
  }
}
