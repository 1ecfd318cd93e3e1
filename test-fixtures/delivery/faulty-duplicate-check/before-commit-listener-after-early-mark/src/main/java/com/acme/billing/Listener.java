package com.acme.billing;

import com.acme.model.ProcessedEventRepository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
public class Listener {
  private static final Logger log = LoggerFactory.getLogger(Listener.class);
  private final TransactionTemplate transactions;
  private final ProcessedEventRepository processedEventRepository;
  private final KafkaTemplate<String, String> kafka;
  private final ApplicationEventPublisher events;
  private final PaymentService paymentService;

  public Listener(TransactionTemplate transactions, ProcessedEventRepository processedEventRepository, KafkaTemplate<String, String> kafka, ApplicationEventPublisher events, PaymentService paymentService) {
    this.transactions = transactions;
    this.processedEventRepository = processedEventRepository;
    this.kafka = kafka;
    this.events = events;
    this.paymentService = paymentService;
  }

  @RetryableTopic(attempts = "3")
  @KafkaListener(topics = "payments")
  public void on(Payment payment) {
    handle(payment);
  }

  @DltHandler
  public void onDeadLetter(Payment payment) {
    log.error("Gave up on {}", payment.id());
  }

  private void handle(Payment payment) {
    transactions.executeWithoutResult(status -> {
      if (processedEventRepository.existsById(payment.id())) {
        return;
      }
      kafka.send("invoices", payment.id(), String.valueOf(payment.amount())).join();
      events.publishEvent(new PaymentSeen(payment));
      paymentService.handle2(payment);
    });
  }
}
