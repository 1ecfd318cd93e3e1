package dev.eoslint.proofs.micronaut.fixed;

import dev.eoslint.proofs.micronaut.Faults;
import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.messaging.annotation.SendTo;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;

/** Reads committed records, one at a time. */
@Requires(env = "fixed")
@KafkaListener(
    groupId = "fixed-pricing",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION,
    producerTransactionalId = "pricing-${POD_NAME}",
    isolation = IsolationLevel.READ_COMMITTED,
    properties = @Property(name = ConsumerConfig.MAX_POLL_RECORDS_CONFIG, value = "1"),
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

  @Topic("fixed-quotes")
  @SendTo("fixed-prices")
  public String price(String quote) throws InterruptedException {
    faults.pass(quote);
    return quote;
  }
}
