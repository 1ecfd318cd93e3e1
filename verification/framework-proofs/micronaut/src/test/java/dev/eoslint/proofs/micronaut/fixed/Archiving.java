package dev.eoslint.proofs.micronaut.fixed;

import dev.eoslint.proofs.micronaut.Faults;
import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Retries a failed record. */
@Requires(env = "fixed")
@KafkaListener(
    groupId = "fixed-archiving",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SYNC_PER_RECORD,
    errorStrategy =
        @ErrorStrategy(
            value = ErrorStrategyValue.RETRY_ON_ERROR,
            retryCount = Integer.MAX_VALUE,
            retryDelay = "50ms"))
public class Archiving {

  private final Archive archive;
  private final Faults faults;

  Archiving(Archive archive, Faults faults) {
    this.archive = archive;
    this.faults = faults;
  }

  @Topic("fixed-orders")
  public void receive(String order) throws InterruptedException {
    faults.pass(order);
    archive.store(order);
  }
}
