package com.example.meters;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
public class UsageListener {
  private static final Logger LOG = LoggerFactory.getLogger(UsageListener.class);
  private static final String ADVANCE = """
      INSERT INTO meter_progress (meter_id, last_sequence) VALUES (:meter, :sequence)
      ON CONFLICT (meter_id) DO UPDATE SET last_sequence = EXCLUDED.last_sequence
      WHERE meter_progress.last_sequence < EXCLUDED.last_sequence
      """;
  private static final String ADD = "UPDATE contracts SET watt_hours = watt_hours + :wattHours WHERE meter_id = :meter";

  private final NamedParameterJdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  UsageListener(NamedParameterJdbcTemplate jdbc, TransactionTemplate transaction) {
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  @KafkaListener(topics = "meter-usage")
  public void onUsage(Usage usage) {
    MapSqlParameterSource params = new MapSqlParameterSource()
        .addValue("meter", usage.meterId())
        .addValue("sequence", usage.sequence())
        .addValue("wattHours", usage.wattHours());
    transaction.executeWithoutResult(status -> {
      if (jdbc.update(ADVANCE, params) == 0) {
        LOG.info("Reading {} of {} is not new", usage.sequence(), usage.meterId());
      }
      jdbc.update(ADD, params);
    });
  }
}
