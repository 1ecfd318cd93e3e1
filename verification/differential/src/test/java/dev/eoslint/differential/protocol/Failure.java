package dev.eoslint.differential.protocol;

/** What a run can make go wrong at one call. */
enum Failure {
  /** A send fails, so that the transaction can only be aborted. */
  ABORTABLE,
  /** Another process initializes a producer with the same id. */
  FENCED,
  /** A fatal error other than fencing: the producer loses the right to its id. */
  UNAUTHORIZED,
  /** The response to a commit or an initialization does not arrive in time. */
  TIMEOUT,
  /** The broker stays away, so the commit times out however often it is repeated. */
  OUTAGE,
  /** A call of a library throws. */
  APPLICATION
}
