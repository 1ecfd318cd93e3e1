package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.Set;

/**
 * A call that makes code run on another thread.
 *
 * @param sources the ids of what flows into its receiver, such as the send whose future it is
 */
public record Fork(Site site, Kind kind, Set<Integer> sources) {

  /** How the code is run. */
  public enum Kind {
    /** As one of several tasks that end in any order. */
    TASK,
    /** As a task of a single thread. */
    ORDERED_TASK,
    /** When a future completes. */
    CALLBACK
  }
}
