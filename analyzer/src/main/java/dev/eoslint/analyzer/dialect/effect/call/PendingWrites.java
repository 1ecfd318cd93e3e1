package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.guard.Typestates;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes to relational databases that wait for a commit, if one follows. */
public final class PendingWrites {

  /** A write of which no commit was seen yet. */
  private record Pending(Effect write) implements Typestate {}

  private PendingWrites() {}

  /** Remembers a write. */
  static void add(Effect write, State state) {
    Typestates.add(new Pending(write), state);
  }

  /** Forgets all writes so far and returns them. */
  public static List<Effect> take(State state) {
    List<Effect> writes = new ArrayList<>();
    for (int object : new TreeSet<>(state.objectsWithStatus())) {
      for (Typestate status : state.statuses(object)) {
        if (status instanceof Pending pending) {
          writes.add(pending.write());
          state.setStatuses(object, Set.of());
        }
      }
    }
    return writes.stream().distinct().toList();
  }
}
