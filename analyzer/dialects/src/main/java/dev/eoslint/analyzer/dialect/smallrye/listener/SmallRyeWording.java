package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Explanation;

/** SmallRye's terms for the hazards that are found in the trace of an execution. */
public final class SmallRyeWording {

  /** For the mistakes around a send. */
  public static final Wording OF_SENDS =
      Wording.NEUTRAL
          .withFix(
              Mistake.UNCONFIRMED_SEND,
              "Return the result of send() from the listener, or wait for it with"
                  + " MutinyEmitter.sendAndAwait() in a @Blocking listener, before any ack().")
          .withFix(
              Mistake.UNCONFIRMED_ROW,
              "Wait for the send, as with MutinyEmitter.sendAndAwait(), and update or delete the row only if"
                  + " it has succeeded.")
          .withFix(
              Mistake.PLAIN_PRODUCER,
              "Send with the emitter that withTransaction() passes in, and name the topic in"
                  + " OutgoingKafkaRecordMetadata.");

  private SmallRyeWording() {}

  /** Returns the words for the listeners of {@code channel}. */
  static Wording of(Channel channel) {
    return OF_SENDS
        .withFix(
            Mistake.SWALLOWED_FAILURE,
            "Let the failure nack the record, and " + keepFailedRecords(channel))
        .with(
            Mistake.DROPPED_RECORD,
            Explanation.of(
                "Channel '%s' only logs a failed record and skips it: failure-strategy is ignore."
                    .formatted(channel.name()),
                "An outage of a database or service loses the records that fail during it.",
                "Set " + channel.assignment(ListenerRun.FAILURE_STRATEGY, "dead-letter-queue")))
        .withFix(
            Mistake.ACKNOWLEDGED_FAILURE,
            "Call ack() only after the record has been processed, and nack(failure) otherwise.")
        .withFix(
            Mistake.ACKNOWLEDGED_BEFORE_WORK,
            "Call ack() only after the record has been processed.")
        .with(
            Mistake.ACKNOWLEDGED_BEFORE_DATABASE_COMMIT,
            Explanation.of(
                "Record is acknowledged while the database transaction is still open.",
                "If the database commit fails, the offset is committed anyway.",
                "Take the payload instead of the Message."))
        .withFix(Mistake.HANDED_OFF, "Return the Uni or CompletionStage that processes the record.")
        .withFix(
            Mistake.ACKNOWLEDGED_OUT_OF_ORDER,
            "Set " + channel.assignment(CommitStrategy.KEY, "throttled"));
  }

  /** Returns the end of a fix: how the channel can go on after a failure without losing it. */
  static String keepFailedRecords(Channel channel) {
    return "set %s if the channel must go on."
        .formatted(channel.assignment(ListenerRun.FAILURE_STRATEGY, "dead-letter-queue"));
  }
}
