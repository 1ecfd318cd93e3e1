package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.StraySend;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.TelemetryNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes the hazards of sends that a framework makes. */
public final class SendProblems {
  private SendProblems() {}

  private record Cause(String file, boolean row, boolean telemetry) {}

  /** Returns the subject of a message about a send. */
  public static String sendTo(Value topic) {
    return "Send" + topic.text().map(" to '%s'"::formatted).orElse("");
  }

  /** Returns whether the topic carries logs or metrics, which need not be exact. */
  public static boolean isTelemetry(Value topic) {
    return topic.text().filter(TelemetryNames::isOne).isPresent();
  }

  /** Returns the sends whose source is given up before they are confirmed, once for each file. */
  public static Stream<Problem> unconfirmed(KafkaApplication application) {
    Map<Cause, Problem> problems = new LinkedHashMap<>();
    application
        .hazards(DeliveryHazard.UnconfirmedSend.class)
        .forEach(
            send ->
                problems.merge(
                    new Cause(send.site().file(), send.row(), isTelemetry(send.topic())),
                    unconfirmed(send),
                    (first, next) -> first.withRelated(next.site(), "is not confirmed either")));
    return problems.values().stream();
  }

  private static Problem unconfirmed(DeliveryHazard.UnconfirmedSend send) {
    String settled =
        send.row() ? "its row is marked or deleted" : "the listener's offset is committed";
    return Problem.at(
            send.site(), "%s is not confirmed before %s.".formatted(sendTo(send.topic()), settled))
        .withWhy("If the broker rejects the record or the process stops, nothing sends it again.")
        .withFix(
            send.row()
                ? "Call get() on the future, and settle the row only if it returns normally."
                : "Call get() on the future, and let its exception reach the container's error"
                    + " handler.")
        .withRelated(send.settlement(), send.row() ? "settles the row" : "the listener")
        .withSeverity(isTelemetry(send.topic()) ? Severity.INFO : Severity.WARNING)
        .withPath(send.path());
  }

  /** Returns the rows whose mark is committed before the Kafka transaction that sends them. */
  public static Stream<Problem> settledBeforeCommit(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.RowSettledBeforeCommit.class)
        .map(
            mark ->
                Problem.at(
                        mark.site(),
                        "Row is marked or deleted before the Kafka transaction that sends it"
                            + " commits.")
                    .withWhy(
                        "If the Kafka commit fails, the row counts as sent and its record is lost.")
                    .withFix(
                        "Send in executeInTransaction, and settle the row after that call has"
                            + " returned.")
                    .withRelated(mark.send(), "sends the row")
                    .withPath(mark.path()));
  }

  /** Returns the sends that miss their transaction for one of the {@code reasons}. */
  public static Stream<Problem> stray(KafkaApplication application, StraySend.Reason... reasons) {
    return application
        .hazards(StraySend.class)
        .filter(send -> List.of(reasons).contains(send.reason()))
        .map(
            send ->
                stray(send)
                    .withSeverity(isTelemetry(send.topic()) ? Severity.INFO : Severity.WARNING)
                    .withPath(send.path()));
  }

  private static Problem stray(StraySend send) {
    String subject = sendTo(send.topic());
    String survives = "The record survives a rollback and is published again on each retry.";
    return switch (send.reason()) {
      case PLAIN_PRODUCER ->
          Problem.at(
                  send.site(),
                  subject + " uses a non-transactional template inside a Kafka transaction.")
              .withWhy(survives)
              .withFix("Use a KafkaTemplate on the producer factory of the transaction manager.")
              .withRelated(send.boundary(), "opens the transaction");
      case NESTED_TRANSACTION ->
          Problem.at(
                  send.site(),
                  subject + " commits in a second transaction, apart from the enclosing one.")
              .withWhy(survives)
              .withFix(
                  "Remove executeInTransaction and call send directly, which joins the open"
                      + " transaction.")
              .withRelated(send.boundary(), "opens the enclosing transaction");
      case OTHER_FACTORY ->
          Problem.at(
                  send.site(), "Template and transaction manager use different producer factories.")
              .withWhy(
                  "The template finds no transaction, so the send throws IllegalStateException.")
              .withFix("Create the template and the manager from the same producer factory.")
              .withRelated(send.boundary(), "opens a transaction on the other factory");
      case OTHER_THREAD ->
          Problem.at(
                  send.site(),
                  subject + " uses a transactional template on a thread without a transaction.")
              .withWhy(
                  "A transaction is bound to its thread, so the send throws IllegalStateException.")
              .withFix(
                  "Send on the calling thread, or in executeInTransaction if the record may commit"
                      + " on its own.")
              .withRelated(send.boundary(), "starts the task");
      case AFTER_COMPLETION ->
          Problem.at(send.site(), subject + " begins a Kafka transaction that is never committed.")
              .withWhy(
                  "The template waits for the commit of a database transaction that has already"
                      + " completed.")
              .withFix(
                  "Send in executeInTransaction, or use an outbox table if the record must survive"
                      + " a crash.")
              .withRelated(send.boundary(), "runs after the transaction");
    };
  }
}
