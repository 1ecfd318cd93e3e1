package com.example.tariffs;

import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import org.apache.kafka.common.IsolationLevel;

@KafkaListener(
    groupId = "tariff-store",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SYNC_PER_RECORD,
    isolation = IsolationLevel.READ_COMMITTED,
    errorStrategy = @ErrorStrategy(ErrorStrategyValue.RESUME_AT_NEXT_RECORD))
public class TariffListener {
  private final TariffRepository tariffs;

  TariffListener(TariffRepository tariffs) {
    this.tariffs = tariffs;
  }

  @Topic("tariffs")
  public void receive(@KafkaKey String zone, String plan) {
    tariffs.upsert(zone, plan);
  }
}
