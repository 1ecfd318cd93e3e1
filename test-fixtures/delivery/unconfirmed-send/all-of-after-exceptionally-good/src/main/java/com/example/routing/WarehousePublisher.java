package com.example.routing;

import java.util.concurrent.CompletableFuture;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.SendResult;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class WarehousePublisher {
  private final KafkaTemplate<String, String> kafka;

  public CompletableFuture<SendResult<String, String>> publish(String orderId, String order) {
    return kafka.send("warehouse-orders", orderId, order)
        .whenComplete((result, failure) -> {
          if (failure != null) {
            log.error("Order {} was not published", orderId, failure);
          }
        });
  }
}
