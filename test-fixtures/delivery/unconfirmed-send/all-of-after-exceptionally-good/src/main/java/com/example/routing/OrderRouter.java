package com.example.routing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class OrderRouter {
  private final WarehousePublisher publisher;

  @KafkaListener(topics = "orders", batch = "true")
  public void route(List<ConsumerRecord<String, String>> orders, Acknowledgment ack) {
    CompletableFuture<?>[] sends = orders.stream()
        .map(order -> publisher.publish(order.key(), order.value()))
        .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(sends).join();
    ack.acknowledge();
  }
}
