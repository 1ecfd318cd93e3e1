package com.example.freight;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class FreightBilling {
  private final JdbcTemplate jdbc;

  FreightBilling(@Qualifier("billingJdbc") JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional("billingTransactionManager")
  public void charge(Shipment shipment) {
    if (firstTime(shipment.eventId())) {
      jdbc.update("UPDATE customers SET open_cents = open_cents + ? WHERE id = ?", shipment.freightCents(), shipment.customerId());
    }
  }

  private boolean firstTime(String eventId) {
    return jdbc.update("INSERT INTO billed_events (event_id) VALUES (?) ON CONFLICT (event_id) DO NOTHING", eventId) == 1;
  }
}
