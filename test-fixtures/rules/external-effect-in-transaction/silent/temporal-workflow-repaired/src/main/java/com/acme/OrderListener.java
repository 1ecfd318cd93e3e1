package com.acme;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowExecutionAlreadyStarted;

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
    WorkflowOptions options = WorkflowOptions.newBuilder().setTaskQueue("orders").setWorkflowId(order.topic() + "-" + order.partition() + "-" + order.offset())
        .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE).build();
    try {
      temporal.newUntypedWorkflowStub("Shipping", options).start(order.value());
    } catch (WorkflowExecutionAlreadyStarted duplicate) {
      // An earlier delivery has started it.
    }
    kafka.send("receipts", order.key());
  }
}
