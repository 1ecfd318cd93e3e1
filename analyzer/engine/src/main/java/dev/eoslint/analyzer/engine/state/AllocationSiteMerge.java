package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges two client objects into one before two states are joined, if they come from the same
 * allocation site and are in the same variable or field.
 *
 * <p>After a failure, code often replaces a producer with a new one that is made in the same way.
 * When nothing refers to the old one any more, the new one takes its id, so after the join there is
 * one client, in the typestates of either. Likewise, {@code if (client == null) client = ...}
 * creates the very client that the other path has found in the field.
 */
record AllocationSiteMerge(State left, State right) {

  /** Two clients, the first of which was made before the other one. */
  private record Pair(int elder, int younger) {

    static Pair of(int one, int other) {
      return new Pair(Math.min(one, other), Math.max(one, other));
    }

    boolean concerns(Pair other) {
      return elder == other.elder
          || elder == other.younger
          || younger == other.elder
          || younger == other.younger;
    }
  }

  /** Gives clients that take the same place on two paths, which are about to meet, one name. */
  static void unite(State left, State right) {
    if (left.isReachable() && right.isReachable() && !left.protocol().areSameAs(right.protocol())) {
      new AllocationSiteMerge(left, right).unite();
    }
  }

  private void unite() {
    Set<Pair> pairs = pairs();
    for (Pair pair : pairs) {
      boolean alone = pairs.stream().filter(pair::concerns).count() == 1;
      if (alone && isFound(pair.elder)) {
        identify(pair, left, right);
        identify(pair, right, left);
      } else if (alone) {
        unite(pair, left, right);
        unite(pair, right, left);
      }
    }
  }

  private Set<Pair> pairs() {
    Set<Pair> pairs = new LinkedHashSet<>();
    compare(left.variables(), right.variables(), pairs);
    left.objectsBeside(right)
        .forEach((id, object) -> {
          Optional<HeapObject> other = right.object(id);
          if (object instanceof Instance here
              && other.isPresent()
              && other.get() instanceof Instance there) {
            compare(here.fields(), there.fields(), pairs);
          }
        });
    return pairs;
  }

  private void compare(
      Map<String, AbstractValue> here, Map<String, AbstractValue> there, Set<Pair> pairs) {
    here.forEach((name, value) -> {
      Optional<Integer> one = value.onlyObject();
      Optional<Integer> other =
          Optional.ofNullable(there.get(name)).flatMap(AbstractValue::onlyObject);
      if (one.isPresent()
          && other.isPresent()
          && !one.equals(other)
          && areAlike(one.get(), other.get())) {
        pairs.add(Pair.of(one.get(), other.get()));
      }
    });
  }

  private boolean areAlike(int here, int there) {
    Optional<LibraryObject> one = client(here, left);
    Optional<LibraryObject> other = client(there, right);
    return one.isPresent()
        && other.isPresent()
        && (one.get().isMadeLike(other.get())
            || (isFound(Math.min(here, there))
                && one.get().isCreated() != other.get().isCreated()));
  }

  /** Returns whether the client was there before the execution. */
  private boolean isFound(int id) {
    return client(id, left).or(() -> client(id, right)).filter(it -> !it.isCreated()).isPresent();
  }

  /** The found client takes the name of the created one, whose configuration is known. */
  private static void identify(Pair pair, State found, State created) {
    Referrers holders = Referrers.in(found);
    Optional<HeapObject> made = created.object(pair.younger);
    if (made.isPresent()
        && holders.hold(pair.elder)
        && !holders.hold(pair.younger)
        && holders.canRename(pair.elder)
        && !Referrers.in(created).hold(pair.elder)) {
      found.rename(pair.elder, pair.younger);
      found.update(pair.younger, made.get());
      created.protocol().remove(pair.elder);
    }
  }

  private static Optional<LibraryObject> client(int id, State state) {
    return state.object(id, LibraryObject.class).filter(any -> Clients.isClient(id, state));
  }

  private static void unite(Pair pair, State path, State other) {
    Referrers holders = Referrers.in(path);
    if (holders.hold(pair.younger)
        && !holders.hold(pair.elder)
        && holders.canRename(pair.younger)
        && !Referrers.in(other).hold(pair.younger)
        && Clients.isIdle(pair.elder, path)
        && Clients.isIdle(pair.younger, path)) {
      path.rename(pair.younger, pair.elder);
    }
  }
}
