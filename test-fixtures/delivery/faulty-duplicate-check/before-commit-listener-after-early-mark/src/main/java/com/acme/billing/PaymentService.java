package com.acme.billing;

import com.acme.model.ProcessedEvent;
import com.acme.model.ProcessedEventRepository;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
public class PaymentService {
  private final ProcessedEventRepository processedEventRepository;

  public PaymentService(ProcessedEventRepository processedEventRepository) {
    this.processedEventRepository = processedEventRepository;
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void handle2(Payment payment) {
    processedEventRepository.save(new ProcessedEvent(payment.id()));
  }
}
