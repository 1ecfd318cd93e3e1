package com.acme.billing;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

@Component
public class PaymentSeenObserver {
  private final KafkaTemplate<String, String> kafka;

  public PaymentSeenObserver(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
  public void on(PaymentSeen event) {
    Payment payment = event.payment();
    try {
      kafka.send("invoices2", payment.id(), String.valueOf(payment.amount())).get();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
