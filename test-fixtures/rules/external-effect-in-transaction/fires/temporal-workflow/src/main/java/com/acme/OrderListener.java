package com.acme;

import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import lombok.RequiredArgsConstructor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class OrderListener {
  private final KafkaTemplate<String, String> kafka;
  private final WorkflowClient temporal;

  @KafkaListener(topics = "orders")
  void onOrder(ConsumerRecord<String, String> order) throws Exception {
    WorkflowOptions options = WorkflowOptions.newBuilder().setTaskQueue("orders").build();
    temporal.newUntypedWorkflowStub("Shipping", options).start(order.value()); // expect: external-effect-in-transaction
    kafka.send("receipts", order.key());
  }
}
