package com.acme.billing;

import com.acme.model.OutboxEvent;
import com.acme.model.OutboxEventRepository;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Relay {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private final OutboxEventRepository outboxEventRepository;
  private final PaymentService paymentService;

  public Relay(OutboxEventRepository outboxEventRepository, PaymentService paymentService) {
    this.outboxEventRepository = outboxEventRepository;
    this.paymentService = paymentService;
  }

  @Scheduled(fixedDelay = 500)
  @Transactional
  public void publish() {
    List<OutboxEvent> rows = outboxEventRepository.findTop4BySentFalseOrderById();
    for (OutboxEvent row : rows) {
      Payment payment = new Payment(row.getId(), row.getAmount());
      try {
        paymentService.handle(payment);
      } catch (Exception e) {
        log.error("Not sent", e);
        return;
      }
      outboxEventRepository.delete(row);
    }
  }
}
