package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/**
 * An output binding and how its sends end.
 *
 * <p>Source: {@code KafkaProducerMessageHandler} of Spring Integration.
 *
 * @param producer empty if it comes from a transaction manager that the binding names
 */
record Output(Binding binding, Value topic, Optional<ClientFact> producer, Mode mode) {
  static final String SYNC = "producer.sync";
  static final String MANAGER = "producer.transaction-manager";

  /** What a send has achieved when it returns, outside any transaction. */
  enum Mode {
    /** It has committed a transaction of its own. */
    TRANSACTIONAL,
    /** The broker has acknowledged the record. */
    SYNCHRONOUS,
    /** The record is in the producer's buffer, and a later failure is only logged. */
    BUFFERED,
    /** The sources do not say, profiles differ, or the application handles failures later. */
    UNKNOWN
  }

  /** Returns whether its producer certainly has no transactions. */
  boolean isPlain() {
    return producer
        .filter(known -> known.identities().isEmpty())
        .filter(known -> known.isComplete())
        .isPresent();
  }

  boolean isTransactional() {
    return producer.filter(known -> !known.identities().isEmpty()).isPresent();
  }

  /** Returns the sentence that makes its sends wait for the broker. */
  String syncFix() {
    return "Set %s to true in %s, so that the send waits for the broker and throws if it fails."
        .formatted(binding.first().kafkaKey(SYNC), binding.first().fileName());
  }
}
