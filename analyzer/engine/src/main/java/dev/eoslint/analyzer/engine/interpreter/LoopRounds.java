package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.state.State;
import java.util.function.Supplier;

/**
 * Decides whether a loop needs a second iteration, so that nested loops do not double the work at
 * each level. The second iteration shows what happens when one iteration meets the state that the
 * previous one left. During it, inner loops run only once, because the first iteration has shown
 * their repetition. The exception is an open transaction, which accumulates what all iterations do.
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
