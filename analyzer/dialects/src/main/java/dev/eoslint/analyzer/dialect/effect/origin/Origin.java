package dev.eoslint.analyzer.dialect.effect.origin;

/** What a part of a value depends on. */
public enum Origin {
  /** A literal or a setting. */
  CONSTANT,
  /** The topic or partition, which many records share. */
  PARTITION,
  /** The content or offset of the record, which a redelivery has too. */
  RECORD,
  /** The host or thread, which is another one after a rebalance. */
  INSTANCE,
  /** A random number, the clock, a counter or a sequence. */
  ATTEMPT,
  /** A header that earlier requests have filled, to which the value was appended. */
  EARLIER_REQUESTS,
  /** A hash code, which different records can share. */
  HASH,
  /** The answer of a query. */
  STORED,
  UNKNOWN
}
