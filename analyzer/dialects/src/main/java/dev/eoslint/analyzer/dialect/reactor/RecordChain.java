package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;

/**
 * Marks a publisher of consumed records. The engine follows a call that is given an object with a
 * typestate, so a helper that gets the chain counts as much as one that gets a client.
 */
public enum RecordChain implements Typestate {
  MARK;

  /** Returns {@code publisher} with the mark. */
  public static AbstractValue marked(AbstractValue publisher, State state) {
    publisher.references().forEach(id -> state.setStatus(id, MARK));
    return publisher;
  }

  static boolean isOne(AbstractValue publisher, State state) {
    return publisher.references().stream().anyMatch(id -> state.statuses(id).contains(MARK));
  }
}
