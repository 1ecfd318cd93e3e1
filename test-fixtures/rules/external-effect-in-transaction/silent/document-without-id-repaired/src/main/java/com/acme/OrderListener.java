package com.acme;

import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final MongoTemplate mongo;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    Invoice invoice = new Invoice();
    invoice.setId(order.topic() + "-" + order.partition() + "-" + order.offset());
    invoice.setText(order.value());
    mongo.save(invoice);
    kafka.send("receipts", order.key());
  }
}
