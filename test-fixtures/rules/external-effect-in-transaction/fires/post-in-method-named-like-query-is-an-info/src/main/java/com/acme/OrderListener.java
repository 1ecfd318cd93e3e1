package com.acme;

import com.acme.sdk.SearchCustomers;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final RestTemplate rest;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(Order order) throws Exception {
    refreshToken(order.id());
    customerOf(order);
    kafka.send("receipts", order.id());
  }

  private void refreshToken(String tenant) {
    rest.postForObject("/sessions", tenant, String.class); // expect: external-effect-in-transaction (info)
  }

  private String customerOf(Order order) {
    return rest.postForObject("/customers", new SearchCustomers(order.id()), String.class); // expect: external-effect-in-transaction (info)
  }
}
