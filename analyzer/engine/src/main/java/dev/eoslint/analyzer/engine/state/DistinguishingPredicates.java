package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.typestate.Flag;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes, for two states that are being joined, the {@link Flag} predicates that hold in one and
 * not in the other, such as {@code committed == true}. The join attaches them to the typestates of
 * each side, which keeps it path-sensitive. They are computed lazily, since most paths agree on all
 * typestates.
 */
final class DistinguishingPredicates {

  private final State left;
  private final State right;
  private @Nullable Sides sides;

  private record Sides(Map<Flag, Boolean> here, Map<Flag, Boolean> there) {}

  DistinguishingPredicates(State left, State right) {
    this.left = left;
    this.right = right;
  }

  /** Returns the flags that hold on the first path and not on the second one. */
  Map<Flag, Boolean> here() {
    return sides().here();
  }

  /** Returns the flags that hold on the second path and not on the first one. */
  Map<Flag, Boolean> there() {
    return sides().there();
  }

  private Sides sides() {
    if (sides == null) {
      Set<String> assumed = new HashSet<>();
      left.protocol().assumptions().forEach((flag, value) -> assumed.add(flag.name()));
      right.protocol().assumptions().forEach((flag, value) -> assumed.add(flag.name()));
      Map<Flag, Boolean> here = new Known(left, assumed).beside(right);
      Map<Flag, Boolean> there = new Known(right, assumed).beside(left);
      int activation = left.locals().activation();
      sides =
          new Sides(
              Flags.without(here, there, right.variables().keySet(), activation),
              Flags.without(there, here, left.variables().keySet(), activation));
    }
    return sides;
  }

  /**
   * The flags that are known on one path. What it assumes is more than what values say.
   *
   * @param assumed the names of which either path assumes something
   */
  private record Known(State path, Set<String> assumed, Map<Flag, Boolean> flags) {

    Known(State path, Set<String> assumed) {
      this(path, assumed, new LinkedHashMap<>(path.protocol().assumptions()));
    }

    /**
     * An object that only this path has keeps its values behind the meeting, and needs no flags.
     */
    Map<Flag, Boolean> beside(State other) {
      add(path.variables(), other.variables(), path::localFlag);
      path.objectsBeside(other)
          .forEach((id, object) -> {
            Optional<Instance> there = other.object(id, Instance.class);
            if (object instanceof Instance here && there.isPresent()) {
              add(here.fields(), there.get().fields(), name -> new Flag(id, false, name));
            }
          });
      return flags;
    }

    @SuppressWarnings("ReferenceEquality") // paths share the values that neither has changed
    private void add(
        Map<String, AbstractValue> values,
        Map<String, AbstractValue> others,
        Function<String, Flag> flag) {
      values.forEach((name, value) -> {
        if (value != others.get(name) || assumed.contains(name)) {
          Flags.add(flag.apply(name), value, path::object, flags);
        }
      });
    }
  }
}
