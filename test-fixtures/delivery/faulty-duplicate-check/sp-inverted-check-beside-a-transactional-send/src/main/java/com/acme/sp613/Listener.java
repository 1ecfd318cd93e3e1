package com.acme.sp613;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  private final KafkaTemplate<String, String> kafka;
  private final PaymentService paymentService;

  public Listener(KafkaTemplate<String, String> kafka, PaymentService paymentService) {
    this.kafka = kafka;
    this.paymentService = paymentService;
  }

  @KafkaListener(topics = "payments")
  public void on(Payment payment) {
    if (payment.amount() >= 0) {
      handle(payment);
    } else {
      paymentService.handle2(payment);
    }
    kafka.send("invoices2", payment.id(), String.valueOf(payment.amount())).join();
  }

  private void handle(Payment payment) {
    kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).join();
  }
}
