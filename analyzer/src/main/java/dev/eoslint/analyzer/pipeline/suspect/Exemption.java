package dev.eoslint.analyzer.pipeline.suspect;

/** Why a suspect is harmless without a search. */
public enum Exemption {
  NO_WORK("No write, send or other work depends on it."),
  BAD_RECORD("It catches no outage, only failures that a retry would not cure."),
  RETHROWS("It throws the failure on."),
  ENDS_PROCESS("It ends the process."),
  RETRIES("It has the work tried again."),
  KEEPS_RECORD("It stores or sends the record."),
  KEPT_LATER("The code after it stores or sends the outcome that it sets."),
  REPORTS_FAILURE("It passes the failure on in a variable or a future."),
  TELLS_CALLER("Its caller gets another result after a failure, and uses it."),
  ENDS_LOOP("It leaves the poll loop."),
  AWAITED("The code waits for the result."),
  RESULT_KEPT("The result is returned or kept for a later wait."),
  CALLBACK("A callback acts on the outcome."),
  ACKNOWLEDGES_ITSELF("The record is acknowledged where its work ends."),
  READS_RESPONSE("The code acts on failed items, or hands them on."),
  HAS_CHANGELOG("The changelog of the state store is not seen to be off."),
  NOT_DRAINED("Nothing takes the data out of it to work on it."),
  STARTS_DRAIN("It starts the thread that empties a buffer, which is judged where it is filled."),
  STAYS_IN_BUFFER("The records stay in the buffer until their work has succeeded."),
  AFTER_WORK("No work on the record follows it."),
  IN_TRANSACTION("The commit of its Kafka transaction fails if the send does."),
  NO_COMMIT("The consumer commits no offsets, so none can pass the record."),
  OWN_OFFSETS(
      "Only the code commits or acknowledges, and it is not seen to do so ahead of this work."),
  FLUSHED("The framework lets the code flush before each commit.");

  private final String reason;

  Exemption(String reason) {
    this.reason = reason;
  }

  /** Returns one sentence for people. */
  public String reason() {
    return reason;
  }
}
