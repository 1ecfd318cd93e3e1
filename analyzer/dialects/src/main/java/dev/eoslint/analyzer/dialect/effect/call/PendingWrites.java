package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.model.Effect;
import java.util.List;
import java.util.Set;

/** Writes to relational databases that wait for a commit, if one follows. */
public final class PendingWrites {

  /** A write of which no commit was seen yet. */
  private record Pending(Effect write) implements PathFact {}

  private PendingWrites() {}

  /** Remembers a write. */
  static void add(Effect write, State state) {
    state.addFact(new Pending(write));
  }

  /** Forgets all writes so far and returns them. */
  public static List<Effect> take(State state) {
    List<Effect> writes =
        state.allStatuses(Pending.class).stream().map(Pending::write).distinct().toList();
    state.protocol().idsOf(Pending.class).forEach(id -> state.setStatuses(id, Set.of()));
    return writes;
  }
}
