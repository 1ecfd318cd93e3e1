package com.example.loyalty;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class PurchaseListener {
  private final LoyaltyService loyalty;

  @KafkaListener(topics = "purchases")
  public void onPurchase(Purchase purchase) {
    loyalty.award(purchase);
  }
}
