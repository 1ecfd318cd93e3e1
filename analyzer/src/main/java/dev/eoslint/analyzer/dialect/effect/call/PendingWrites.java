package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Writes to relational databases that wait for a commit, if one follows. */
public final class PendingWrites {

  private static final JavaType WRITE = JavaType.library("write that waits for a commit");

  /** A write of which no commit was seen yet. */
  private record Pending(Effect write) implements Typestate {}

  private PendingWrites() {}

  /** Remembers a write. */
  static void add(Effect write, State state) {
    int id = state.allocate(new LibraryObject(WRITE, Optional.empty(), Map.of()));
    state.setStatus(id, new Pending(write));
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
