package com.example.wallets;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class TopUpListener {
  private final Wallets wallets;

  TopUpListener(Wallets wallets) {
    this.wallets = wallets;
  }

  @KafkaListener(topics = "top-ups")
  void onTopUp(TopUp topUp) throws RateUnavailableException {
    wallets.credit(topUp);
  }
}
