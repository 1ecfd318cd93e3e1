package dev.eoslint.stores;

/** What happens when a record comes again because its Kafka transaction was aborted. */
enum Retry {
  /** The store is as the first attempt left it, and the same output commits. */
  HARMLESS,
  /** The store changes again. */
  REPEATS,
  /** The listener or its database commit throws, so no output commits. */
  FAILS,
  /** The listener returns without the output of the first attempt. */
  LOSES_SEND,
  /** The first attempt already throws. */
  NEVER_WORKS
}
