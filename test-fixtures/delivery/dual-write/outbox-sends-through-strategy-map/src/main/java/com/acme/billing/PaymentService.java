package com.acme.billing;

import java.util.Map;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class PaymentService {
  private final KafkaTemplate<String, String> kafka;
  private final Map<String, Step> strategies;

  public PaymentService(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
    this.strategies = Map.of("charge", this::handle2, "refund", this::handle2);
  }

  public void handle(Payment payment) {
    Step strategy = strategies.get(payment.amount() >= 0 ? "charge" : "refund");
    strategy.apply(payment);
  }

  private void handle2(Payment payment) {
    kafka.send("invoices", payment.id(), String.valueOf(payment.amount()));
    kafka.flush();
  }
}
