package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.SwallowedFailure;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.stream.Stream;

/** Describes the hazards of listeners whose offsets a container commits. */
public final class ListenerProblems {
  private static final String DEAD_LETTERS =
      "a DeadLetterPublishingRecoverer in a DefaultErrorHandler (with Kafka transactions, in a"
          + " DefaultAfterRollbackProcessor)";
  private static final String AFTER_ROLLBACK =
      "a DefaultAfterRollbackProcessor with a DeadLetterPublishingRecoverer";

  private ListenerProblems() {}

  /** Returns the failures after which the record is skipped. */
  public static Stream<Problem> skipped(KafkaApplication application) {
    return application
        .hazards(SwallowedFailure.class)
        .filter(failure -> !failure.commitsOutput())
        .map(
            failure ->
                skipped(failure).withRelated(failure.processing(), "the call that can fail"));
  }

  private static Problem skipped(SwallowedFailure failure) {
    Site site = failure.site();
    return switch (failure.means()) {
      case CATCH ->
          Problem.at(site, "Listener swallows the failure of a record, so the record is skipped.")
              .withWhy(
                  "The container moves on and commits past the record, whether or not it was"
                      + " acknowledged.")
              .withFix(
                  "Rethrow the exception without acknowledging, and give the container %s."
                      .formatted(DEAD_LETTERS));
      case ACKNOWLEDGMENT ->
          Problem.at(site, "Record is acknowledged even when its processing fails.")
              .withWhy(
                  "Its offset is committed, so a restart or rebalance during the retries loses the"
                      + " record.")
              .withFix("Call acknowledge() only after the work has succeeded.");
      case LOGGING_HANDLER ->
          dropped(site, "Error handler only logs a failed record, so the record is skipped.");
      case LOGGING_RECOVERER ->
          dropped(site, "Recoverer only logs a record whose retries are used up.");
      case NO_RECOVERER, RECOVERER, RETRY_TOPIC ->
          dropped(
                  site,
                  "Error handler has no recoverer and skips a record whose retries are used up.")
              .withSeverity(Severity.INFO);
    };
  }

  private static Problem dropped(Site handler, String message) {
    return Problem.at(handler, message)
        .withWhy("An outage of a database or service loses the records that fail during it.")
        .withFix("Use %s.".formatted(DEAD_LETTERS));
  }

  /** Returns the failures after which the container's transaction commits. */
  public static Stream<Problem> committedAfterFailure(KafkaApplication application) {
    return application
        .hazards(SwallowedFailure.class)
        .filter(SwallowedFailure::commitsOutput)
        .map(ListenerProblems::committed);
  }

  private static Problem committed(SwallowedFailure failure) {
    return switch (failure.means()) {
      case CATCH ->
          committed(
              failure,
              "Listener swallows a failure",
              "Rethrow the exception, and give the container");
      case RETRY_TOPIC ->
          committed(
              failure, "A retry topic takes the failed record", "Replace the retry topics with");
      default ->
          committed(
              failure,
              "Error handler ends the failure of a record",
              "Replace the error handler with");
    };
  }

  private static Problem committed(SwallowedFailure failure, String cause, String fix) {
    return Problem.at(failure.site(), cause + ", so the container's transaction commits.")
        .withWhy("What the failed attempt has sent is committed together with the offset.")
        .withFix("%s %s.".formatted(fix, AFTER_ROLLBACK))
        .withRelated(failure.processing(), "sends in the transaction");
  }

  /** Returns the acknowledgments that precede the work or its commit. */
  public static Stream<Problem> acknowledgedEarly(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.EarlyAcknowledgment.class)
        .map(ListenerProblems::acknowledgedEarly);
  }

  private static Problem acknowledgedEarly(DeliveryHazard.EarlyAcknowledgment ack) {
    return ack.transaction()
        .map(
            begin ->
                Problem.at(
                        ack.site(),
                        "Offset is committed while the database transaction is still open.")
                    .withFix(
                        "Move the transaction into a method of another bean, and acknowledge after"
                            + " it has returned.")
                    .withRelated(begin, "opens the database transaction"))
        .orElseGet(
            () ->
                Problem.at(ack.site(), "Record is acknowledged before it is processed.")
                    .withFix("Call acknowledge() only after the work has succeeded."))
        .withWhy(
            "If the work fails and the process stops before a retry succeeds, the record is not"
                + " read again.")
        .withRelated(ack.processing(), "processes the record");
  }

  /** Returns the work that other threads do while the container commits. */
  public static Stream<Problem> handedOff(KafkaApplication application) {
    return application.hazards(DeliveryHazard.HandOff.class).map(ListenerProblems::handedOff);
  }

  private static Problem handedOff(DeliveryHazard.HandOff handOff) {
    String message =
        handOff.acknowledgedThere()
            ? "Tasks acknowledge out of order, so a later record commits past an unfinished one."
            : "Listener hands the record to another thread, and the container commits without"
                + " waiting.";
    return Problem.at(handOff.site(), message)
        .withWhy(
            "A failed task is not retried, and a crash loses every record that is still queued.")
        .withFix(
            "Do the work on the listener thread, and raise the container's concurrency for"
                + " throughput.")
        .withRelated(handOff.processing(), "processes the record");
  }
}
