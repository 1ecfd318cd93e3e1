package dev.eoslint.proofs.micronaut.wrong;

import dev.eoslint.proofs.micronaut.Faults;
import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;
import io.micronaut.messaging.annotation.SendTo;

/** Keeps the default isolation level and size of a poll. */
@Requires(env = "wrong")
@KafkaListener(
    groupId = "wrong-pricing",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION,
    producerTransactionalId = "pricing",
    errorStrategy =
        @ErrorStrategy(
            value = ErrorStrategyValue.RETRY_ON_ERROR,
            retryCount = Integer.MAX_VALUE,
            retryDelay = "50ms"))
public class Pricing {

  private final Faults faults;

  Pricing(Faults faults) {
    this.faults = faults;
  }

  @Topic("wrong-quotes")
  @SendTo("wrong-prices")
  public String price(String quote) throws InterruptedException {
    faults.pass(quote);
    return quote;
  }
}
