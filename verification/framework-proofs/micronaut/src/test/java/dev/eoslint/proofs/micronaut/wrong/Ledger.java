package dev.eoslint.proofs.micronaut.wrong;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Has two methods, and so two producers with one id. */
@Requires(env = "wrong")
@KafkaClient(id = "ledger", transactionalId = "ledger-${POD_NAME}")
public interface Ledger {

  @Topic("wrong-ledger")
  void debit(String account);

  @Topic("wrong-ledger")
  void credit(String account);
}
