package dev.eoslint.proofs.micronaut.fixed;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Has one method, and so one producer. */
@Requires(env = "fixed")
@KafkaClient(id = "ledger", transactionalId = "ledger-${POD_NAME}")
public interface Ledger {

  @Topic("fixed-ledger")
  void book(String account);
}
