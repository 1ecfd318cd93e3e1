package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.Divergence;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;

/**
 * The sentences with which a pipeline's verdict tells users why a record can be lost or repeated,
 * or why the model checker could not decide.
 */
public final class CauseTexts {
  private CauseTexts() {}

  /** Code that only sends has no offsets: it loses what its caller takes for done. */
  public static String describeForSender(Violation violation) {
    return switch (violation.cause()) {
      case HAND_OFF, OUT_OF_ORDER ->
          "The method returns while the send still waits for another thread.";
      case BUFFERED -> "The method returns while the record is only in a buffer in memory.";
      case EARLY_COMMIT, COMMIT_IN_DATABASE_TRANSACTION, UNPROCESSED ->
          "The method can return before its writes and sends are durable.";
      case COMMIT_AFTER_FAILURE, SWALLOWED, SWALLOWED_IN_TRANSACTION, NOT_RECOVERED, NOT_REWOUND ->
          "The method returns normally after a failure, so its caller does not repeat it.";
      default -> describe(violation);
    };
  }

  /** Returns the gap of a retry whose path is not known, at a write that it concerns. */
  static Grounds ofOpenRetry(Divergence retry, Site write) {
    String check =
        "'%s' may give a retry another answer, so that it ".formatted(retry.check().name());
    if (retry.kind() == Divergence.Kind.OTHER_WRITE) {
      return Grounds.open(
          Grounds.GapKind.DIVERGENT_RETRY,
          Grounds.Doubt.DUPLICATE,
          write,
          check + "changes the store in another way than the first run.",
          "Store the event's id with the write, and skip the lookup and the write for a known id.");
    } else if (retry.kind() == Divergence.Kind.FAILS) {
      return Grounds.open(
          Grounds.GapKind.DIVERGENT_RETRY,
          Grounds.Doubt.LOSS,
          write,
          check + "throws, and the record ends in the error handler.",
          "Return normally if the record has been applied already.");
    }
    return Grounds.open(
        Grounds.GapKind.DIVERGENT_RETRY,
        Grounds.Doubt.LOSS,
        write,
        check
            + (retry.kind() == Divergence.Kind.THROWS
                ? "throws before the send that an abort has discarded."
                : "skips or replaces a send that an abort has discarded."),
        "If the record has been applied already, skip only the writes, and send the same outcome again.");
  }

  public static String describe(Violation violation) {
    return switch (violation.cause()) {
      case EARLY_COMMIT ->
          "The offset is committed before the writes and sends for its record are durable.";
      case COMMIT_IN_DATABASE_TRANSACTION ->
          "The offset is committed while the database transaction is still open.";
      case COMMIT_AFTER_FAILURE ->
          "The offset of a record is committed even if its processing fails.";
      case UNPROCESSED -> "The commit goes past records that were not processed.";
      case REFUSED -> "A record is skipped if this lock or permit is not free.";
      case UNCONFIRMED_SEND -> "Nothing waits for the send and acts on its failure.";
      case HAND_OFF ->
          "The record is processed on another thread, and its offset can be committed first.";
      case OUT_OF_ORDER ->
          "A later record is acknowledged past one whose processing has failed or is not finished.";
      case BUFFERED -> "Records wait in a buffer in memory while their offsets are committed.";
      case SWALLOWED, NOT_RECOVERED, RETRIES_EXHAUSTED ->
          "A failure is caught and the record is neither retried nor saved, so it is skipped.";
      case SWALLOWED_IN_TRANSACTION ->
          "A failure is swallowed and the transaction still commits, so the record is skipped.";
      case DROPPED -> "The error handler only logs a failed record.";
      case HANDLED_IN_TRANSACTION ->
          "The error handler ends the failure, so the transaction commits what a failed attempt has sent.";
      case IGNORED_STATUS -> "An HTTP error status throws nothing, so the record counts as done.";
      case NOT_REWOUND ->
          "After an abort, the loop polls on without seeking back to all aborted records.";
      case MARKED_EARLY ->
          "The record is marked as done separately from its processing, so the check skips a %s that never took effect."
              .formatted(violation.step().action() instanceof Step.Send ? "send" : "call");
      case RETRY_THROWS ->
          "After an abort, each retry meets what the first attempt has stored and throws, so its send never commits.";
      case OTHER_OUTCOME ->
          "After an abort, the retry meets what the first attempt has stored and publishes another outcome.";
      case SHARED_KEY ->
          "Different operations have the same key, so the later one is mistaken for a duplicate.";
      case INVERTED_CHECK ->
          "The check skips the first delivery of a record and lets only a repetition pass.";
      case REDELIVERED ->
          violation.step().action() instanceof Step.Send
              ? "No transaction holds both this send and the offset, so a crash between them sends it again."
              : "'%s' has no idempotency key, so a redelivery repeats it."
                  .formatted(violation.step().name());
      case MARKED_LATE ->
          "The write for the duplicate check and '%s' are not one atomic step, so a failure between them repeats it."
              .formatted(violation.step().name());
      case RETRIED_IN_TRANSACTION ->
          "A retry sends the record again inside the same transaction, and both copies commit.";
      case RECOMMITTED ->
          "A commit that timed out may have taken effect, and the retry commits the output again.";
      case REASSIGNED ->
          "A rebalance delivers records again whose transaction is not committed yet, so it holds their output twice.";
      case OFFSET_LEFT_OUT ->
          "The transaction commits output without the offset of its record, which is read again.";
      case REPLAYED ->
          "The consumer seeks back to records whose output is committed, so they are read again.";
    };
  }

  static Grounds ofDoubt(Site site, Run.Doubt doubt) {
    return switch (doubt) {
      case UNKNOWN_OFFSETS ->
          Grounds.open(
              Doubt.LOSS_AND_DUPLICATE,
              site,
              "These offsets could not be traced to the polled records.",
              "Use the offset of each partition's last record plus one, or records.nextOffsets() since Kafka 4.0.");
      case UNKNOWN_SEEK ->
          Grounds.open(
              Doubt.LOSS_AND_DUPLICATE,
              site,
              "It is not known where this seek goes.",
              "Review that it skips no record that is unprocessed, and repeats none that is committed.");
      case READS_ALL_AGAIN ->
          Grounds.open(
              Doubt.DUPLICATE,
              site,
              "This seek goes to the beginning, so committed records may be processed again.",
              "Remove it, or check that the processing is safe to repeat. After an abort, a poll loop seeks to the committed offsets, and a listener throws.");
      case UNKNOWN_INDEX ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "It is not known which records of the batch the container commits for this index.",
              "Pass the index of the loop over the batch, in a container without transactions.");
      case UNKNOWN_CALL ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "It is not known what this call waits for, or what it does with a failure.",
              "Check that the processing has finished, and any failure is handled, before the code commits or returns.");
      case UNKNOWN_CALLBACK ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "The callback of this send could not be traced to its code, so it is not known what becomes of a failure.",
              "Review that a failed send keeps the record from counting as done.");
      case UNKNOWN_RETHROW ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "This throw can interrupt the handling of an earlier failure, and eoslint cannot tell when it does.",
              "Check that the failed record is retried or saved, whether or not this is thrown.");
      case UNKNOWN_RETRY ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "It is not known whether this loop tries again after a failure that it has caught.",
              "Check that the loop ends only when the record is processed or saved.");
      case UNKNOWN_TIMING ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "This call is given a function that may have side effects, and it is not known when that runs.",
              "Call the function directly, or check that the code waits for it and handles its failure.");
      case STORED_WORK_FAILS ->
          Grounds.open(
                  Doubt.LOSS,
                  site,
                  "A failure of the punctuator ends here, and it is not known whether the failed step is retried.",
                  "Let the failure propagate.")
              .reportedBy("failure-skipped-then-committed");
      case LAST_SEND_ONLY ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "Only the last send of the loop is checked, and an earlier one can fail on its own.",
              "Wait for each send.");
      case KEY_OF_BATCH ->
          Grounds.open(
              Doubt.DUPLICATE,
              site,
              "One key stands for a whole batch, and a redelivered batch can hold other records.",
              "Give each record a key of its own.");
      case KEY_OF_COPY ->
          Grounds.open(
              Doubt.DUPLICATE,
              site,
              "The key comes from the offset, and each copy of the record on a retry topic has another.",
              "Take the key from the content of the record.");
      case ROW_LEFT_BEFORE_POSITION ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "The loop goes on after a row has failed, so a later row can move the position past it.",
              "Stop at the first row that fails.");
      case PART_REFUSED ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "A part of the processing is skipped if this lock or permit is not free.",
              "Unless that part is optional, throw so that the record is retried.");
      case INSERTS_WHAT_IT_FOUND ->
          Grounds.open(
              Doubt.LOSS,
              site,
              "This row is only written if the check before it finds one, so new records may be skipped.",
              "Skip the record if the check finds a row, and process it otherwise.");
      case OUT_OF_ORDER -> SecondaryGaps.ofRejectedCall(site);
    };
  }
}
