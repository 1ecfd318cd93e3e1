package com.acme;
import com.stripe.net.RequestOptions;

import com.stripe.model.PaymentIntent;
import java.util.Map;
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
    Map<String, Object> payment = Map.of("amount", order.value(), "currency", "eur");
    String id = order.topic() + "-" + order.partition() + "-" + order.offset();
    PaymentIntent.create(payment, RequestOptions.builder().setIdempotencyKey(id).build());
    kafka.send("receipts", order.key());
  }
}
