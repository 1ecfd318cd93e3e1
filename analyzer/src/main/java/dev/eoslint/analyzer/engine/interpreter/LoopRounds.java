package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.state.State;
import java.util.function.Supplier;

/**
 * Keeps nested loops from doubling the work at each level. A loop runs a second round so that what
 * one round leaves meets the next. The loops inside it have shown that in its first round, unless a
 * transaction is open, which sums up what its rounds do.
 */
final class LoopRounds {

  private int repeating;

  /** Returns whether a loop whose first round ends in {@code state} has to run a second one. */
  boolean repeat(State state) {
    return repeating == 0 || state.isUnfinished();
  }

  /** Runs a round that is not the first one of its loop. */
  <T> T again(Supplier<T> round) {
    repeating++;
    try {
      return round.get();
    } finally {
      repeating--;
    }
  }
}
