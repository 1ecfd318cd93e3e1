package dev.eoslint.analyzer.model;

/** What is known of a flow before its crash search, and limits the findings that this can give. */
public enum FlowTrait {
  /** It reads records. */
  CONSUMER,
  /** It sends records and reads none. */
  SENDER,
  /** It calls {@code poll()} itself. */
  POLL_LOOP,
  /** It uses a Kafka transaction, or a producer with a transactional id. */
  TRANSACTION,
  /** Its consumer sets {@code isolation.level} to {@code read_uncommitted}. */
  ASKS_FOR_UNCOMMITTED,
  /**
   * An offset may be committed while its work is under way: the code commits by itself,
   * acknowledges before its end, or starts work that can outlast the call of the listener. If only
   * this trait is in demand, a short search first tells whether a listener needs the full one.
   */
  EARLY_COMMIT
}
