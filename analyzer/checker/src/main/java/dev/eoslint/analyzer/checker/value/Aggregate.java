package dev.eoslint.analyzer.checker.value;

import java.util.List;

/**
 * A simulated value whose elements the model checker knows and can loop over: a collection, map,
 * stream or the records of a poll.
 */
public interface Aggregate extends Val.Composite {
  /** Returns what a for-each loop over it gets, as a list that later changes do not affect. */
  List<Val> elements();

  @Override
  default Iterable<Val> parts() {
    return elements();
  }
}
