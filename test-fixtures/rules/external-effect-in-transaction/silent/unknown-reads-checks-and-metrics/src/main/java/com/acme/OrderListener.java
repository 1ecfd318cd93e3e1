package com.acme;

import com.acme.sdk.MetricsService;
import com.acme.sdk.OrderValidator;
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
  private final OrderValidator validator;
  private final Pricing pricing;
  private final MetricsService metrics;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    validator.run(order.value());
    metrics.recordSale(pricing.priceOf(order.value()));
    kafka.send("receipts", order.key());
  }
}
