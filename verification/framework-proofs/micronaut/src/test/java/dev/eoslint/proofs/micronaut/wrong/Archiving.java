package dev.eoslint.proofs.micronaut.wrong;

import dev.eoslint.proofs.micronaut.Faults;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Keeps the default error strategy. */
@Requires(env = "wrong")
@KafkaListener(
    groupId = "wrong-archiving",
    offsetReset = OffsetReset.EARLIEST,
    offsetStrategy = OffsetStrategy.SYNC_PER_RECORD)
public class Archiving {

  private final Archive archive;
  private final Faults faults;

  Archiving(Archive archive, Faults faults) {
    this.archive = archive;
    this.faults = faults;
  }

  @Topic("wrong-orders")
  public void receive(String order) throws InterruptedException {
    faults.pass(order);
    archive.store(order);
  }
}
