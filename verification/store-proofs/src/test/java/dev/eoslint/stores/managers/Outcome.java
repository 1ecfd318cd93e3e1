package dev.eoslint.stores.managers;

/** What happens when a listener is started and called. The resource {@code Driver} prints these. */
enum Outcome {
  /** The call gets a manager of the database. */
  DATABASE,
  /** The call gets a JDBC manager, under which JPA refuses to write. */
  OTHER_DATABASE,
  /** The call gets Kafka's manager. */
  KAFKA,
  /** The call runs without a transaction. */
  NONE,
  /** No bean fits, so that the call throws or the listener cannot be created. */
  MISSING,
  /** Several beans fit, with the same result. */
  AMBIGUOUS,
  /** The service does not start, even without the listener. */
  NO_START;

  boolean isFailure() {
    return this == MISSING || this == AMBIGUOUS || this == NO_START;
  }
}
