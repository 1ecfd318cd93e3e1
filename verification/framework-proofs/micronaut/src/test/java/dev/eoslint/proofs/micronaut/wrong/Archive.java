package dev.eoslint.proofs.micronaut.wrong;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Waits for the broker, because its method returns nothing. */
@Requires(env = "wrong")
@KafkaClient
public interface Archive {

  @Topic("wrong-archive")
  void store(String order);
}
