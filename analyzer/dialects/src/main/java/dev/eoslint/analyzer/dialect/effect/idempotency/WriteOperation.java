package dev.eoslint.analyzer.dialect.effect.idempotency;

/** What a call does to the system that it reaches. */
public enum WriteOperation {
  READ,
  /** Overwrites or removes what exists, and creates nothing. */
  SET,
  /** Creates something under a key, or replaces what has that key. */
  UPSERT,
  /** Creates something under a key, and fails if that key exists. */
  INSERT,
  /** Takes effect each time, as an increment, a message and a POST do. */
  ADD,
  UNKNOWN
}
