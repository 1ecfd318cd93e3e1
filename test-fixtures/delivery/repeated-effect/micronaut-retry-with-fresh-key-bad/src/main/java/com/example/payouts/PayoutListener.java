package com.example.payouts;

import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import org.apache.kafka.common.IsolationLevel;

@KafkaListener(
    groupId = "payouts",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SYNC_PER_RECORD,
    isolation = IsolationLevel.READ_COMMITTED,
    errorStrategy = @ErrorStrategy(value = ErrorStrategyValue.RETRY_ON_ERROR, retryCount = 20, retryDelay = "10s"))
public class PayoutListener {
  private final PayoutService payouts;

  PayoutListener(PayoutService payouts) {
    this.payouts = payouts;
  }

  @Topic("payouts-due")
  public void receive(Payout payout) {
    payouts.pay(payout);
  }
}
