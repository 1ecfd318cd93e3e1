package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects of one execution that no run has together, because different branches create them,
 * such as a transactional and a plain producer. A joined heap holds both, and no longer shows that.
 */
public final class ExclusiveObjects {

  private final List<Split> splits = new ArrayList<>();

  ExclusiveObjects() {}

  /** The ids of the objects that only one of two paths has. */
  private record Split(Set<Integer> left, Set<Integer> right) {
    boolean separates(int one, int other) {
      return (left.contains(one) && right.contains(other))
          || (left.contains(other) && right.contains(one));
    }
  }

  /** Notes the objects of two paths that are about to meet, if one has a client of its own. */
  void note(State left, State right) {
    if (!left.protocol().areSameAs(right.protocol())
        && (hasOwnClient(left, right) || hasOwnClient(right, left))) {
      splits.add(new Split(onlyIn(left, right), onlyIn(right, left)));
    }
  }

  private static boolean hasOwnClient(State path, State other) {
    return path.protocol().idsBeside(other.protocol()).stream()
        .anyMatch(id -> other.object(id).isEmpty() && Clients.isClient(id, path));
  }

  private static Set<Integer> onlyIn(State path, State other) {
    return path.objectsBeside(other).keySet().stream()
        .filter(id -> other.object(id).isEmpty())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether each run has only one of {@code values}, and nothing refers to one of them
   * alone. A call on any of them then certainly reaches the one that exists.
   */
  public static boolean areAll(List<AbstractValue> values, State state) {
    List<Integer> ids = values.stream().flatMap(value -> value.onlyObject().stream()).toList();
    return ids.size() > 1
        && ids.size() == values.size()
        && ids.stream()
            .allMatch(
                one -> ids.stream().allMatch(other -> other <= one || exclude(one, other, state)))
        && Referrers.in(state).holdOnlyTogether(Set.copyOf(ids), state);
  }

  /** Returns a fork for the runs that have {@code object}, without the typestates of its rivals. */
  public static State forkWith(AbstractValue object, State state) {
    State path = state.fork();
    int id = object.onlyObject().orElseThrow();
    state.objectsWithStatus().stream()
        .filter(other -> Clients.isClient(other, state) && exclude(id, other, state))
        .forEach(path.protocol()::remove);
    return path;
  }

  private static boolean exclude(int one, int other, State state) {
    return state.exclusive().splits.stream().anyMatch(split -> split.separates(one, other));
  }
}
