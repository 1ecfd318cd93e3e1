package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps facts about the current path as typestates, which the engine forks and joins. */
public final class Typestates {

  private static final JavaType HOLDER = JavaType.library("fact about the path");

  private Typestates() {}

  /** Adds a fact and returns its id, which can label values as a source. */
  public static int add(Typestate fact, State state) {
    int id = state.allocate(new LibraryObject(HOLDER, Optional.empty(), Map.of()));
    state.setStatus(id, fact);
    return id;
  }

  public static <T extends Typestate> Stream<T> of(int id, Class<T> type, State state) {
    return state.statuses(id).stream().filter(type::isInstance).map(type::cast);
  }

  /** Returns the facts of a type, oldest first. */
  public static <T extends Typestate> Stream<T> all(Class<T> type, State state) {
    return state.protocol().idsOf(type::isInstance).stream().flatMap(id -> of(id, type, state));
  }
}
