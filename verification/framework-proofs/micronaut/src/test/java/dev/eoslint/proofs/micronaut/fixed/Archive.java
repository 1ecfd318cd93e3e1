package dev.eoslint.proofs.micronaut.fixed;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Requires;

/** Waits for the broker, because its method returns nothing. */
@Requires(env = "fixed")
@KafkaClient
public interface Archive {

  @Topic("fixed-archive")
  void store(String order);
}
