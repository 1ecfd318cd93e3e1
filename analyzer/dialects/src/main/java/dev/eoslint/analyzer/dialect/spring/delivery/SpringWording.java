package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Explanation;

/** The hazards of listener containers and templates, in the terms of Spring for Apache Kafka. */
public final class SpringWording {
  private static final String ACKNOWLEDGE_LAST =
      "Call acknowledge() only after the record has been processed.";
  private static final Explanation STAY_ON_THREAD =
      Explanation.ofFix(
          "Process the record on the listener thread, and raise concurrency for throughput.");

  /** For {@code @KafkaListener} methods; {@link RecoveryFixes} adds the words on failures. */
  static final Wording LISTENER =
      Wording.NEUTRAL
          .withFix(Mistake.ACKNOWLEDGED_FAILURE, ACKNOWLEDGE_LAST)
          .withFix(Mistake.ACKNOWLEDGED_BEFORE_WORK, ACKNOWLEDGE_LAST)
          .with(
              Mistake.HANDED_OFF,
              STAY_ON_THREAD.withMessage(
                  "Listener hands the record to another thread, and the container commits without"
                      + " waiting."))
          .with(Mistake.ACKNOWLEDGED_OUT_OF_ORDER, STAY_ON_THREAD);

  /** For the sends of a {@code KafkaTemplate}. */
  public static final Wording TEMPLATE =
      Wording.NEUTRAL
          .withFix(
              Mistake.UNCONFIRMED_SEND,
              "Call get() on the future, and let its exception reach the container's error"
                  + " handler.")
          .withFix(
              Mistake.UNCONFIRMED_ROW,
              "Call get() on the future, and update or delete the row only if it returns normally.")
          .withFix(
              Mistake.ROW_SETTLED_BEFORE_COMMIT,
              "Send in executeInTransaction, and update or delete the row after that call has returned.")
          .with(
              Mistake.PLAIN_PRODUCER,
              Explanation.ofFix(
                      "Use a KafkaTemplate on the producer factory of the transaction manager.")
                  .withMessage(
                      Explanation.SEND
                          + " uses a non-transactional template inside a Kafka transaction."))
          .withFix(
              Mistake.NESTED_TRANSACTION,
              "Remove executeInTransaction and call send directly, which joins the open"
                  + " transaction.")
          .withFix(
              Mistake.NESTED_TRANSACTION_IN_HELPER,
              "Call send() directly if the template's inTransaction() is true, and keep executeInTransaction() only for callers without a transaction.")
          .with(
              Mistake.OTHER_THREAD,
              Explanation.of(
                  Explanation.SEND
                      + " uses a transactional template on a thread without a transaction.",
                  "A transaction is bound to its thread, so the send throws IllegalStateException.",
                  "Send on the calling thread, inside its transaction. If it has none, use executeInTransaction() whenever the template's inTransaction() is false."))
          .with(
              Mistake.AFTER_COMPLETION,
              Explanation.ofFix(
                      "Send in executeInTransaction. A record that must survive a crash needs an outbox table instead.")
                  .withWhy(
                      "The template waits for the commit of a database transaction that has"
                          + " already completed."));

  /** For a listener whose future fails. */
  static final Explanation FAILED_RESULT =
      Explanation.of(
          "Container only logs the failure of the returned future, so the record is skipped.",
          "It acknowledges the record without calling its error handler.",
          "Wait for the result in the listener, and let its exception reach the container.");

  /** For an error handler that classifies an outage as fatal. */
  static final Explanation NOT_RETRIED =
      Explanation.ofFix("Classify the exceptions of an outage as retryable.");

  /** For retry topics without a dead-letter topic. */
  static final Explanation NO_DEAD_LETTERS =
      Explanation.ofFix("Remove NO_DLT, so that the record goes to a dead-letter topic.")
          .withMessage("Failed record goes to no retry or dead-letter topic, so it is skipped.");

  /** For a template whose factory is not that of the transaction manager. */
  static final Explanation OTHER_FACTORY =
      Explanation.of(
          "Template and transaction manager use different producer factories.",
          "The template finds no transaction, so the send throws IllegalStateException.",
          "Create the template and the manager from the same producer factory.");

  private SpringWording() {}

  /** Returns the words for a container without an error handler. */
  static Explanation defaultHandler(boolean retries, RecoveryFixes advice) {
    return advice
        .addHandler()
        .withMessage(
            "Container has no error handler, and the default skips a failed record %s."
                .formatted(retries ? "after 10 attempts without a pause" : "without a retry"))
        .withWhy(
            "Even a short outage of a database or service loses every record that is read during it.");
  }
}
