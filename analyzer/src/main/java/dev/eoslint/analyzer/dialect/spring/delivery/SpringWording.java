package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Explanation;

/** The hazards of listener containers and templates, in the terms of Spring for Apache Kafka. */
public final class SpringWording {
  private static final String DEAD_LETTERS =
      "a DeadLetterPublishingRecoverer in a DefaultErrorHandler (with Kafka transactions, in a"
          + " DefaultAfterRollbackProcessor).";
  private static final String OLD_DEAD_LETTERS =
      DEAD_LETTERS + " DefaultErrorHandler needs an upgrade to Spring Kafka 2.8 or later.";
  private static final String AFTER_ROLLBACK =
      "a DefaultAfterRollbackProcessor with a DeadLetterPublishingRecoverer.";
  private static final String COMMITS = ", so the container's transaction commits.";
  private static final String ACKNOWLEDGE_LAST =
      "Call acknowledge() only after the record has been processed.";
  private static final Explanation STAY_ON_THREAD =
      Explanation.ofFix(
          "Process the record on the listener thread, and raise the container's concurrency for"
              + " throughput.");

  /** For {@code @KafkaListener} methods. */
  public static final Wording LISTENER =
      Wording.NEUTRAL
          .with(Mistake.SWALLOWED_FAILURE, swallowed(DEAD_LETTERS))
          .with(
              Mistake.SWALLOWED_FAILURE_IN_TRANSACTION,
              Explanation.ofFix("Rethrow the exception, and give the container " + AFTER_ROLLBACK)
                  .withMessage("Listener swallows a failure" + COMMITS))
          .with(
              Mistake.HANDLED_FAILURE_IN_TRANSACTION,
              Explanation.ofFix(
                      "Replace the error handler with "
                          + AFTER_ROLLBACK
                          + " If it has a recoverer of your own, keep that. Send any failure event from the recoverer, since the sends of the listener are then rolled back.")
                  .withMessage("Error handler ends the failure of a record" + COMMITS))
          .with(
              Mistake.RETRY_TOPIC_IN_TRANSACTION,
              Explanation.ofFix("Replace the retry topics with " + AFTER_ROLLBACK)
                  .withMessage("A retry topic takes the failed record" + COMMITS))
          .withFix(Mistake.DROPPED_RECORD, "Use " + DEAD_LETTERS)
          .withFix(Mistake.ACKNOWLEDGED_FAILURE, ACKNOWLEDGE_LAST)
          .withFix(Mistake.ACKNOWLEDGED_BEFORE_WORK, ACKNOWLEDGE_LAST)
          .with(
              Mistake.HANDED_OFF,
              STAY_ON_THREAD.withMessage(
                  "Listener hands the record to another thread, and the container commits without"
                      + " waiting."))
          .with(Mistake.ACKNOWLEDGED_OUT_OF_ORDER, STAY_ON_THREAD);

  /** For releases before 2.8, which have no {@code DefaultErrorHandler}. */
  static final Wording OLD_LISTENER =
      LISTENER
          .with(Mistake.SWALLOWED_FAILURE, swallowed(OLD_DEAD_LETTERS))
          .withFix(Mistake.DROPPED_RECORD, "Use " + OLD_DEAD_LETTERS);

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
          .with(
              Mistake.OTHER_THREAD,
              Explanation.of(
                  Explanation.SEND
                      + " uses a transactional template on a thread without a transaction.",
                  "A transaction is bound to its thread, so the send throws IllegalStateException.",
                  "Send on the calling thread, or in executeInTransaction if the record may commit"
                      + " on its own."))
          .with(
              Mistake.AFTER_COMPLETION,
              Explanation.ofFix(
                      "Send in executeInTransaction, or write to an outbox table before the commit if the record must"
                          + " survive a crash.")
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
      Explanation.ofFix("Retry the exceptions of an outage, or use " + DEAD_LETTERS);

  /** For retry topics without a dead-letter topic. */
  static final Explanation NO_DEAD_LETTERS =
      Explanation.ofFix("Remove NO_DLT, or retry the exceptions of an outage.")
          .withMessage("Failed record goes to no retry or dead-letter topic, so it is skipped.");

  /** For a template whose factory is not that of the transaction manager. */
  static final Explanation OTHER_FACTORY =
      Explanation.of(
          "Template and transaction manager use different producer factories.",
          "The template finds no transaction, so the send throws IllegalStateException.",
          "Create the template and the manager from the same producer factory.");

  private SpringWording() {}

  private static Explanation swallowed(String deadLetters) {
    return Explanation.ofFix(
            "Rethrow the exception without acknowledging, and give the container " + deadLetters)
        .withWhy(
            "The container moves on to the next record, whether or not this one was acknowledged.");
  }

  /** Returns the words for a container without an error handler. */
  static Explanation defaultHandler(boolean retries, boolean needsUpgrade) {
    return Explanation.of(
        "Container has no error handler, and the default skips a failed record %s."
            .formatted(retries ? "after 10 attempts without a pause" : "without a retry"),
        "Even a short outage of a database or service loses every record that is read during it.",
        (needsUpgrade ? "Upgrade Spring Kafka, and give" : "Give")
            + " the container factory a DefaultErrorHandler with a back-off and a"
            + " DeadLetterPublishingRecoverer. The listener must be safe to run again for the same record.");
  }
}
