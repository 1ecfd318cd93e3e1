package com.example.payouts;

import io.micronaut.retry.annotation.Retryable;
import jakarta.inject.Singleton;

@Singleton
public class PayoutService {
  private final BankClient bank;

  PayoutService(BankClient bank) {
    this.bank = bank;
  }

  @Retryable(attempts = "3", delay = "500ms")
  public void pay(Payout payout) {
    String requestKey = "payout-" + payout.payoutId();
    bank.transfer(requestKey, new BankTransfer(payout.iban(), payout.cents()));
  }
}
