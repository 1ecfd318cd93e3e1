package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.Set;

/**
 * Tests on the typestates of a heap object: whether it is a client (a long-lived object such as a
 * producer, which code keeps and reuses), and whether it is idle, with no open transaction or other
 * unfinished work.
 */
final class Clients {

  private Clients() {}

  /** Returns whether the object {@code id} is a client. */
  static boolean isClient(int id, State state) {
    Set<Typestate> statuses = state.statuses(id);
    return !statuses.isEmpty() && statuses.stream().allMatch(Typestate::isOfClient);
  }

  /** Returns whether nothing that the object {@code id} began must still end. */
  static boolean isIdle(int id, State state) {
    return state.statuses(id).stream().noneMatch(Typestate::isUnfinished);
  }
}
