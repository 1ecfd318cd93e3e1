package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;

/** Causes and fixes in the terms of Micronaut Kafka. */
final class MicronautWording {

  static final String RETRY =
      "errorStrategy = @ErrorStrategy(value = RETRY_ON_ERROR, retryCount = ...)";
  static final String DEAD_LETTERS =
      "a KafkaListenerExceptionHandler that sends the record to a dead-letter topic";
  static final String SEND_TO_TRANSACTION =
      "the output with @SendTo, and set offsetStrategy = SEND_TO_TRANSACTION, producerTransactionalId and max.poll.records=1";

  static final String RETURN_OUTPUT =
      "Return the record from the listener, so that @SendTo sends it in the transaction.";

  private static final String RETHROW =
      "Rethrow the exception, set %s, and add %s.".formatted(RETRY, DEAD_LETTERS);
  private static final String ACKNOWLEDGE_LAST =
      "Call ack() only after the record has been processed.";
  private static final String ON_LISTENER_THREAD =
      "Process the record on the listener's thread, and raise the threads of @KafkaListener for throughput.";
  private static final String BLOCKING_METHOD =
      "Let the @KafkaClient method return void or RecordMetadata, which makes it wait for the broker";

  static final Wording GENERAL =
      Wording.NEUTRAL
          .withFix(Mistake.SWALLOWED_FAILURE, RETHROW)
          .withFix(Mistake.ACKNOWLEDGED_FAILURE, ACKNOWLEDGE_LAST)
          .withFix(Mistake.ACKNOWLEDGED_BEFORE_WORK, ACKNOWLEDGE_LAST)
          .withFix(Mistake.HANDED_OFF, ON_LISTENER_THREAD)
          .withFix(Mistake.ACKNOWLEDGED_OUT_OF_ORDER, ON_LISTENER_THREAD)
          .withFix(Mistake.UNCONFIRMED_SEND, BLOCKING_METHOD + ".")
          .withFix(
              Mistake.UNCONFIRMED_ROW,
              BLOCKING_METHOD + ", and update or delete the row afterward.")
          .withFix(
              Mistake.ROW_SETTLED_BEFORE_SEND, "Send first, and then update or delete the row.")
          .withFix(Mistake.PLAIN_PRODUCER, RETURN_OUTPUT);

  private MicronautWording() {}
}
