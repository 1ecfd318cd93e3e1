package com.acme.tarifflistener;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TariffListener {
  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "tariffs")
  public void onTariff(Tariff tariff) {
    jdbc.update("INSERT INTO tariffs (code, cents) VALUES (?, ?) ON CONFLICT (code) DO UPDATE SET cents = EXCLUDED.cents", tariff.code(), tariff.cents());
  }
}
