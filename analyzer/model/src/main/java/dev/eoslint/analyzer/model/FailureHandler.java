package dev.eoslint.analyzer.model;

/** What ends the failure of a record without a redelivery. Later releases may add more. */
public enum FailureHandler implements HarmContext {
  /** A {@code catch} that only logs. */
  CATCH,
  /** An acknowledgment in a {@code finally} block or before a rethrow. */
  ACKNOWLEDGMENT,
  /** An error handler or failure strategy that only logs. */
  LOGGING_HANDLER,
  /** An error handler that retries, and then a recoverer of the application that only logs. */
  LOGGING_RECOVERER,
  /** An error handler that retries and then, by default, logs. */
  NO_RECOVERER,
  /** An error handler whose recoverer may keep the record, as in a dead-letter topic. */
  RECOVERER,
  /** The record is forwarded to a retry topic. */
  RETRY_TOPIC,
  /** The framework's default, which gives up within seconds and only logs. */
  DEFAULT_HANDLER
}
