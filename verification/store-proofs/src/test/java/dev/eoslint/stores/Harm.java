package dev.eoslint.stores;

/** What a generated listener does after a failure, compared with a run without one. */
enum Harm {
  /** The store and the committed records are the same after each failure. */
  NONE,
  /** The same after Kafka's commit has failed, but not after a crash between two calls. */
  AFTER_CRASH,
  /** After Kafka's commit has failed, the store ends in another state. */
  OTHER_STATE,
  /** The state is the same, but a record is missing or has another content. */
  OTHER_OUTPUT,
  /** It throws even without a failure. */
  NEVER_WORKS
}
