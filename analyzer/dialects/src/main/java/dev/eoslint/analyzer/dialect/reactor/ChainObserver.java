package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;

/** Learns what a chain does with the elements of one source. */
public interface ChainObserver {

  /** Returns a number that grows as code runs, by which a later call can name what ran since. */
  int progress();

  /** Says that the chain waits for asynchronous work that {@code function} starts. */
  void awaits(Site function, int since);

  /** Says that code subscribes at {@code call} to asynchronous work, and that the chain goes on. */
  void forks(Site call);

  /** Says that {@code operator} sees the failure of an element while the source goes on. */
  void handles(Publisher operator, State state, int since);

  /** Says that the chain goes on after {@code operator} has handled a failure. */
  void resumes(Publisher operator);

  /**
   * Says that elements pass an operator that may drop or reorder them in a way that is not
   * followed.
   */
  void passesUnknown(Publisher operator);

  /** Says that {@code operator} hands the elements to any number of subscribers. */
  void isShared(Publisher operator);

  /** Says that a subscriber of the shared elements is in view. */
  void isSubscribed();
}
