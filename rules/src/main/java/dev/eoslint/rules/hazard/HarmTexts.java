package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.Optional;

/** Describes each kind of harm in words that fit any framework. */
public final class HarmTexts {

  private static final String NEVER_AGAIN =
      "The record is never read again, so an outage loses every record that fails during it.";
  private static final String KEEP = "Let the exception propagate so that the record is retried.";
  private static final String WAIT =
      "Call get() on the future of each send, and let its exception propagate.";
  private static final String FAILS = "the call that can fail";

  private final Optional<SuggestedFix> fitted;

  private HarmTexts(Optional<SuggestedFix> fitted) {
    this.fitted = fitted;
  }

  /** Returns the problem of a harm, with the usual fix unless there is one {@code fitted} to it. */
  public static Problem problem(ProvenHarm harm, Optional<SuggestedFix> fitted) {
    return new HarmTexts(fitted).describe(harm);
  }

  private Problem describe(ProvenHarm harm) {
    String send = harm.topic().isEmpty() ? "Send" : "Send to '%s'".formatted(harm.topic());
    return switch (harm.kind()) {
      case EARLY_COMMIT ->
          at(
              harm,
              "Offsets are committed before their records are processed.",
              "A failure or crash loses the records that are not processed yet.",
              "Commit only the offsets of records that have been processed.",
              "processes a record after the commit");
      case COMMIT_IN_DATABASE_TRANSACTION ->
          at(
              harm,
              "Offsets are committed while the database transaction is still open.",
              "A crash or a failed commit rolls the rows back, and their records are not read again.",
              "Commit the database transaction first, and then the offsets.",
              "opens the database transaction");
      case BUFFERED ->
          at(
              harm,
              "Records wait in memory while their offsets are committed.",
              "A crash or a rebalance loses every record that is still in the buffer.",
              "Write the buffer out before the offsets are committed.",
              "commits past the buffered records");
      case COMMIT_AFTER_FAILURE ->
          at(
              harm,
              "Offsets are committed even when the processing of a record has failed.",
              "The commit covers the whole poll, so its unprocessed records are never read again.",
              "Set enable.auto.commit to false, and commit only after the records have been processed, not in cleanup code.",
              FAILS);
      case SWALLOWED ->
          at(
              harm,
              "The failure of a record is caught, and its offset is committed anyway.",
              NEVER_AGAIN,
              KEEP,
              FAILS);
      case SWALLOWED_IN_DRAIN ->
          at(
              harm,
              "Records are taken out of a buffer, and a failure to process them is swallowed.",
              "Their offsets are committed anyway, so records that fail during an outage are lost.",
              "Keep the records in the buffer and retry until they are processed.",
              FAILS);
      case NOT_RECOVERED ->
          at(
              harm,
              "Recovery code can return without saving the failed record.",
              NEVER_AGAIN,
              KEEP,
              FAILS);
      case UNLOGGED_STORE ->
          at(
              harm,
              "Records wait in a state store without a changelog while their offsets are committed.",
              "The store cannot be restored, so its records are lost when the task moves or its local state is gone.",
              "Keep the changelog: do not call withLoggingDisabled() for this store.",
              "turns the changelog off");
      case PUNCTUATOR ->
          at(
              harm,
              "A record waits in a punctuator while its offset is committed.",
              "Punctuators live in memory. After a restart or a rebalance nothing schedules this one again, so the record is never processed.",
              "Put the record and its deadline into a state store, and scan that from one punctuator that init() schedules.",
              "commits past the record");
      case FAILED_ITEMS ->
          at(
              harm,
              "Nothing acts on the failed items of a bulk write, so their records are skipped.",
              "The client reports rejected items only in its response, so their offsets are committed.",
              "Check the response for failed items, and throw before their offsets are committed.",
              FAILS);
      case IGNORED_STATUS ->
          at(
              harm,
              "An HTTP error status does not fail the record, so the record is skipped.",
              "This client throws nothing for a 503, so an outage loses every request that is made during it.",
              "Throw an exception unless the status is 2xx.",
              "commits past the record");
      case SWALLOWED_IN_TRANSACTION ->
          at(
              harm,
              "A failure is swallowed and the transaction is still committed.",
              "The offset of the failed record is committed without its output.",
              "Rethrow so that the transaction is aborted, and then retry its input.",
              FAILS);
      case SEND_ABORTED ->
          at(
              harm,
              send + " is never committed, because its transaction is always aborted after it.",
              "Consumers with read_committed never get this record.",
              "If the failure is final, let the transaction commit; its earlier sends then commit too. Otherwise, send this record after the abort, in a transaction of its own.",
              "the send");
      case UNPROCESSED ->
          at(
              harm,
              "This commit goes past records that were never processed.",
              "The group does not read them again.",
              "Process every record that poll() returns before committing.",
              "leaves records unprocessed");
      case REFUSED ->
          at(
              harm,
              "The record is skipped if this lock or permit is not free.",
              "Its offset is still committed, so it is never processed.",
              "If it is refused, throw so that the record is retried.",
              "commits the offset");
      case NOT_REWOUND ->
          at(
                  harm,
                  "The transaction ends without a commit, but the consumer does not seek back to all of its records.",
                  "Its position is already past them, so the next commit skips them and they are lost.",
                  "After every abort, seek each assigned partition to its committed offset and leave the loop over the records. After closing the producer, stop instead.",
                  "the poll")
              .withSeverity(Severity.WARNING);
      case HAND_OFF, OUT_OF_ORDER ->
          at(
              harm,
              "Another thread processes the records, and the commit does not wait for it.",
              "A crash or a failed task loses records whose offsets are already committed.",
              "Keep the futures of a batch, and call get() on each before committing.",
              "commits past the record");
      case UNCONFIRMED_SEND ->
          at(
              harm,
              send + " can fail without failing the operation that depends on it.",
              "A failed send is reported only to its future or callback, so nothing sends the record again.",
              WAIT,
              "continues as if the send had succeeded");
      case UNOBSERVED_SEND ->
          at(
              harm,
              send + " can fail without its caller learning of it.",
              harm.site().equals(harm.work())
                  ? "A failed send is reported only to its future or callback, so nothing sends the record again."
                  : "The method returns normally whether or not the record was sent, so nothing sends it again.",
              WAIT,
              "returns normally");
      case MARKED_UNSENT ->
          at(
              harm,
              send + " may be lost, since a later run of this query skips what is marked as done.",
              "It can be marked as done although the send has failed or has not been made.",
              "If that write is a lease that expires, or the record may be given up, suppress this finding. Otherwise, mark it as done only after the send has succeeded.",
              "marks it as done");
      case MARKED_EARLY ->
          at(
                  harm,
                  harm.explanation()
                      .message()
                      .orElse(
                          "The duplicate check marks a record as done before its processing has finished."),
                  harm.explanation()
                      .why()
                      .orElse(
                          "If processing fails after that, the retry is skipped as a duplicate and the work is lost."),
                  harm.explanation()
                      .fix()
                      .orElse(
                          "Mark the record as done only after its processing has succeeded, and make that processing safe to repeat. If all writes go to one database, do both in one transaction."),
                  "marks the record as processed")
              .withRelated(harm.work(), "the call that is skipped");
      case SEND_SKIPPED ->
          at(
              harm,
              "A duplicate check also skips this send when a record is redelivered.",
              "If the send fails or aborts, the retry is skipped as a duplicate and the output is lost.",
              "Apply the duplicate check only to the writes outside Kafka, and send on every delivery. Send the stored outcome under the same id each time, or an input that is published twice makes two events.",
              "checks for a duplicate");
      case RETRY_THROWS ->
          at(
              harm,
              "A retry fails on the data that the first attempt stored, so this send never commits.",
              "The store commits before Kafka. After an abort, every retry fails in the same way, and the output is lost.",
              "If the record has been applied already, skip its writes and send the same outcome again, instead of throwing.",
              "finds the data of the first attempt");
      case OTHER_OUTCOME ->
          at(
              harm,
              "A retry publishes a different outcome than the first attempt.",
              "The store commits before Kafka. After an abort, the retry sees the changed data, so consumers get an outcome that contradicts it.",
              "Store the outcome under the event's id with the writes. If that id is known, skip the writes and send the stored outcome again.",
              "finds the data of the first attempt");
      case SHARED_KEY ->
          at(
              harm,
              "Different operations have the same idempotency key.",
              "The later one is mistaken for a duplicate of the earlier one and is dropped.",
              "Make the key unique: add the topic and partition to an offset, and the item's id to a key that several items share.",
              "stores the key");
      case SHARED_INBOX_ID ->
          harm.other().equals(harm.site())
              ? at(
                  harm,
                  "This inbox call has the same id in each iteration of its loop.",
                  "The first iteration stores the id, so the work of the others never runs.",
                  "Move the loop into the work of one call, or give each iteration its own step.",
                  "stores the id")
              : at(
                  harm,
                  "This inbox call has the id of an earlier call for the same record.",
                  "The earlier call stores the id, so the work of this one never runs.",
                  "Give this call its own step, or move its writes into the first call.",
                  "stores the id");
      case UNSAVED_CHANGE ->
          at(
              harm,
              "The offset is committed, but this change of a detached entity is never saved.",
              "JPA only writes the changes of an entity in the transaction that has loaded it, so the change is lost for every record.",
              "Load and change the entity in one @Transactional method.",
              "loads the entity outside a transaction");
      case INVERTED_CHECK ->
          at(
                  harm,
                  "The duplicate check skips the first delivery of a record.",
                  "Only a redelivered record is processed, so nearly every record is lost.",
                  "Process the record if the insert has changed a row, and skip it otherwise.",
                  "")
              .withRelated(harm.work(), "the call that is skipped");
      case GUARD_DEFEATED ->
          at(
              harm,
              "A redelivery can repeat this write in spite of the duplicate check.",
              "The write can commit without the data that the check looks for, so a retry writes again.",
              "Store the event id in the same transaction as the write, and skip every record whose id is already stored.",
              "");
      case SECONDARY_LOST ->
          at(
                  harm,
                  "The record's offset is committed even if this work fails or does not finish.",
                  "The record is not redelivered, so the work is never retried.",
                  "Finish it before the offset is committed, and let its exception propagate.",
                  FAILS)
              .withEvidence(EvidenceClass.RISK);
      case RETRIED_IN_TRANSACTION ->
          at(
              harm,
              send + " is repeated by a retry inside the same transaction.",
              "The first attempt is not rolled back, so both copies are committed.",
              "Retry only the call that fails, and send after it.",
              FAILS);
      case RECOMMITTED ->
          at(
              harm,
              "The transaction is run again after its commit has timed out.",
              "That commit may have taken effect, so the output is written twice.",
              "After a timeout, retry only commitTransaction().",
              "sends the output");
      case OFFSET_LEFT_OUT ->
          at(
                  harm,
                  "This transaction can commit output without the offsets of all its records.",
                  "After a restart or rebalance, those records are read again and their output is written twice.",
                  "Before every commit, send the offset of the last processed record plus one for each partition.",
                  "sends the output")
              .withSeverity(Severity.WARNING);
      case REPLAYED ->
          withOther(
              new HazardText(
                      "The consumer seeks back to records whose output is committed.",
                      "The next poll returns them again, so their output is written twice.",
                      fitted
                          .map(SuggestedFix::text)
                          .orElse(
                              "Seek to the committed offsets, and leave the rest of the poll and any retry of it to the next poll."))
                  .at(harm),
              harm,
              "sends the output");
    };
  }

  private Problem at(ProvenHarm harm, String message, String why, String fix, String other) {
    SuggestedFix chosen = fitted.orElseGet(() -> SuggestedFix.of(fix));
    return withOther(chosen.addTo(Problem.at(harm.site(), message).withWhy(why)), harm, other);
  }

  private static Problem withOther(Problem problem, ProvenHarm harm, String other) {
    return harm.other().equals(harm.site()) ? problem : problem.withRelated(harm.other(), other);
  }
}
