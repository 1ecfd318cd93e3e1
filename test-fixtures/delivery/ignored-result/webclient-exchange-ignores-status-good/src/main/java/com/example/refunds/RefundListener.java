package com.example.refunds;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class RefundListener {
  private static final Logger LOG = LoggerFactory.getLogger(RefundListener.class);
  private final PaymentProvider provider;

  RefundListener(PaymentProvider provider) {
    this.provider = provider;
  }

  @KafkaListener(topics = "refunds-approved")
  void onRefund(RefundApproved refund) {
    Integer status = provider.refund(refund).block(Duration.ofSeconds(10));
    LOG.info("Refund {} answered with {}", refund.refundId(), status);
  }
}
