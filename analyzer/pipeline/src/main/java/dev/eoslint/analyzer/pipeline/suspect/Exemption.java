package dev.eoslint.analyzer.pipeline.suspect;

/**
 * The reasons why a place that looks as if it loses a record is harmless, without the model checker
 * having to show it. For example, the {@code catch} block rethrows, or the code waits for the send.
 * Each has the sentence that {@code eoslint why} prints.
 */
public enum Exemption {
  NO_WORK("eoslint found no write or send that could be lost here."),
  BAD_RECORD(
      "eoslint does not expect an outage to cause these exceptions here, so a retry would not help."),
  RETHROWS("It rethrows the exception or throws another one."),
  ENDS_PROCESS("It stops the application."),
  RETRIES("The failed call or record is retried."),
  KEEPS_RECORD("It stores the failed record or sends it on."),
  KEPT_LATER("It sets a status that later code stores or sends."),
  REPORTS_FAILURE("It passes the failure on in a variable or a future."),
  TELLS_CALLER("After a failure, it gives the calling code a different result to act on."),
  ENDS_LOOP("It leaves the poll loop."),
  AWAITED("The code waits for the result."),
  RESULT_KEPT("Its future is returned, stored or passed on, so other code can wait for it."),
  CALLBACK("A callback gets the result and can act on a failure."),
  ACKNOWLEDGES_ITSELF("The task itself acknowledges the record or commits its offset."),
  READS_RESPONSE("The code handles the failed items or passes them on."),
  HAS_CHANGELOG(
      "Kafka Streams restores the state store from its changelog, and eoslint found nothing that turns that off."),
  NOT_DRAINED(
      "eoslint found no code that takes entries out of this collection to write or send them."),
  STARTS_DRAIN(
      "This task empties a buffer. Any loss is reported where records are added to that buffer."),
  STAYS_IN_BUFFER("The records stay in the buffer until they have been written or sent."),
  AFTER_WORK("eoslint found no write or send for the record after this call."),
  IN_TRANSACTION("If the send fails, its Kafka transaction cannot commit."),
  NO_COMMIT("This poll loop commits no offsets, so it cannot commit past the record."),
  OWN_OFFSETS(
      "The application decides which offsets to commit or store, and eoslint did not see it do so too early."),
  FLUSHED("The framework lets the code flush this buffer before each commit.");

  private final String reason;

  Exemption(String reason) {
    this.reason = reason;
  }

  /** Returns the explanation that {@code why} prints. */
  public String reason() {
    return reason;
  }
}
