package com.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {

  private final KafkaTemplate<String, String> kafka;
  private final Shops shops;

  @KafkaListener(topics = "orders", groupId = "billing")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    Shop shop = shops.findById(Long.valueOf(order.key())).orElseThrow();
    shop.lastOrder = order.value();
    shops.save(shop);
    kafka.send("receipts", order.key());
  }

  @Entity
  static class Shop {
    @Id @GeneratedValue Long id;
    int processedOrders;
    String lastOrder;
  }

  interface Shops extends JpaRepository<Shop, Long> {}
}
