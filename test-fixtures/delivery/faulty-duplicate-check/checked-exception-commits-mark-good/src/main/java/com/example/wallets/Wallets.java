package com.example.wallets;

import java.math.BigDecimal;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Wallets {
  private final JdbcClient db;
  private final ExchangeRates rates;

  Wallets(JdbcClient db, ExchangeRates rates) {
    this.db = db;
    this.rates = rates;
  }

  @Transactional(rollbackFor = RateUnavailableException.class)
  public void credit(TopUp topUp) throws RateUnavailableException {
    int inserted = db.sql("INSERT INTO receipts (top_up_id) VALUES (:id) ON CONFLICT DO NOTHING").param("id", topUp.topUpId()).update();
    if (inserted == 0) {
      return;
    }
    BigDecimal euros = topUp.amount().multiply(rates.toEuro(topUp.currency()));
    db.sql("UPDATE wallets SET balance = balance + :euros WHERE id = :id").param("euros", euros).param("id", topUp.walletId()).update();
  }
}
