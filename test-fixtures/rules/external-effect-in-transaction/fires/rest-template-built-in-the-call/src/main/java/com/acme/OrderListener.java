package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final RestTemplateBuilder builder;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    builder.build().postForObject("/charges", order.value(), String.class); // expect: external-effect-in-transaction
    kafka.send("receipts", order.key());
  }
}
