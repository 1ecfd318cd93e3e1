package dev.eoslint.proofs;

/**
 * A verdict with the harm that it allows. It is not the analyzer's own type, so that no change
 * there can alter what a test on a broker expects.
 */
enum ProvenVerdict {
  EXACTLY_ONCE,
  EFFECTIVELY_ONCE,
  AT_LEAST_ONCE,
  AT_MOST_ONCE,
  NONE;

  boolean loses() {
    return this == AT_MOST_ONCE || this == NONE;
  }

  boolean duplicates() {
    return this == AT_LEAST_ONCE || this == NONE;
  }
}
