package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.AckMode;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.spring.factory.ListenerIds;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.model.Explanation;

/** The hazards of bindings, with fixes in the keys of the binding concerned. */
final class CloudStreamWording {
  private static final String TRANSACTIONAL_BINDER =
      "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix";

  private CloudStreamWording() {}

  /** Returns how a binding's container gets a transaction manager, without a final period. */
  static String makeTransactional(ListenerIds ids) {
    return "Set %s to %s, and send through the binder"
        .formatted(TRANSACTIONAL_BINDER, ids.prefixToAdvise());
  }

  static Wording ofListener(BindingView input) {
    String deadLetters =
        "set %s to true in %s.".formatted(input.kafkaKey("consumer.enable-dlq"), input.fileName());
    String rethrow = "Rethrow the exception, and " + deadLetters;
    String withoutHandler = "Remove the error handler, and " + deadLetters;
    String stayOnThread =
        "Process it on the listener's thread, and raise %s."
            .formatted(input.commonKey("consumer.concurrency"));
    String acknowledgeLast = "Call acknowledge() only after the record has been processed.";
    return Wording.NEUTRAL
        .withFix(Wording.Mistake.SWALLOWED_FAILURE, rethrow)
        .withFix(Wording.Mistake.SWALLOWED_FAILURE_IN_TRANSACTION, rethrow)
        .withFix(Wording.Mistake.DROPPED_RECORD, withoutHandler)
        .withFix(Wording.Mistake.HANDLED_FAILURE_IN_TRANSACTION, withoutHandler)
        .withFix(Wording.Mistake.ACKNOWLEDGED_FAILURE, acknowledgeLast)
        .withFix(Wording.Mistake.ACKNOWLEDGED_BEFORE_WORK, acknowledgeLast)
        .withFix(Wording.Mistake.HANDED_OFF, stayOnThread)
        .withFix(Wording.Mistake.ACKNOWLEDGED_OUT_OF_ORDER, stayOnThread);
  }

  /** Returns the words for a binding that retries a failed record and then drops it. */
  static Explanation withoutDeadLetters(BindingView input) {
    return Explanation.ofFix(
            "Set %s to true in %s."
                .formatted(input.kafkaKey("consumer.enable-dlq"), input.fileName()))
        .withMessage(
            "Binding has no dead-letter topic and skips a record whose attempts are used up.");
  }

  static Wording ofSends(Output output) {
    return Wording.NEUTRAL
        .withFix(Wording.Mistake.UNCONFIRMED_SEND, output.syncFix())
        .withFix(
            Wording.Mistake.UNCONFIRMED_ROW,
            output.syncFix() + " Update or delete the row only if it returns.")
        .withFix(
            Wording.Mistake.ROW_SETTLED_BEFORE_SEND,
            "Send first, on a binding with producer.sync, and then update or delete the row.")
        .with(Wording.Mistake.PLAIN_PRODUCER, outsideTransaction(output));
  }

  static Explanation trustedResult(Output output) {
    return ofBuffered(
        Explanation.SEND + " returns true before the broker has the record.",
        "The binding is not sync, so a record that is rejected or expires in the buffer is lost"
            + " although the code took it for stored.",
        output);
  }

  static Explanation bufferedResult(Output output) {
    return ofBuffered(
        "The function's result is not confirmed before the input offset is committed.",
        "The binding is not sync. If the broker rejects the record or the process stops, nothing"
            + " sends it again.",
        output);
  }

  private static Explanation ofBuffered(String message, String why, Output output) {
    Explanation words = Explanation.of(message, why, output.syncFix());
    return output.isPlain()
        ? words
        : words.assuming(
            "It assumes that no setting outside the sources makes the binding sync or transactional.");
  }

  static Explanation outsideTransaction(Output output) {
    return output.isPlain()
        ? Explanation.ofFix(
                "Give input and output the same transactions: set %s."
                    .formatted(TRANSACTIONAL_BINDER))
            .withMessage(
                Explanation.SEND + " uses a non-transactional binding inside a Kafka transaction.")
        : Explanation.ofFix(
            "If both binders use one cluster, read and send through one of them. No transaction spans two clusters, so otherwise deduplicate downstream.");
  }

  static Explanation anonymousGroup(BindingView input) {
    return Explanation.ofFix("Set %s in %s.".formatted(input.commonKey("group"), input.fileName()))
        .withMessage(
            "Binding '%s' has no group, so it joins a new one at each start."
                .formatted(input.name()));
  }

  static Explanation acknowledgments(AckMode mode, BindingView input) {
    String key = input.kafkaKey("consumer.ack-mode");
    return mode.isManual()
        ? Explanation.ofFix(
            "Take a Message and acknowledge its KafkaHeaders.ACKNOWLEDGMENT when the record has been processed.")
        : Explanation.of(
            "Listener acknowledges its records, but the ack mode is %s.".formatted(mode.name()),
            "Messages carry no acknowledgment in this mode, and offsets are committed without one.",
            "Set %s to MANUAL.".formatted(key));
  }

  static Explanation reactive(boolean transactional) {
    return Explanation.of(
        transactional
            ? "Reactive function runs outside the control of the binder's transaction."
            : "Reactive function has its offsets committed whether or not its processing succeeds.",
        "The container is done with a record once the Flux has taken it. An error does not reach"
            + " the container and ends the Flux.",
        "Take one record instead of a Flux.");
  }
}
