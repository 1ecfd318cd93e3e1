package com.acme.sp613;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class PaymentService {
  private final JdbcTemplate jdbc;

  public PaymentService(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  public void handle2(Payment payment) {
    boolean fresh = jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", payment.id()) == 1;
    if (fresh) {
      return;
    }
    jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", payment.amount(), payment.id());
  }
}
