package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Traverses the abstract heap from a value, to a bounded depth. It finds the objects that are
 * reachable from the value, and its data flow sources: the objects, such as consumed records, whose
 * data flows into it or into anything that it holds.
 */
public final class Sources {

  private static final int DEEPEST = 4;

  private static final String SUPPLIER = "java.util.function.Supplier";

  private Sources() {}

  /** Returns the ids of the objects whose data flows into {@code value} or what it holds. */
  public static Set<Integer> of(AbstractValue value, State state) {
    return ofAll(List.of(value), state);
  }

  /**
   * Returns the ids of the objects whose data flows into any of {@code values}. It goes level by
   * level and opens each object once, since entities refer to each other over many paths.
   */
  public static Set<Integer> ofAll(Collection<AbstractValue> values, State state) {
    Set<Integer> found = new TreeSet<>();
    Set<Integer> opened = new HashSet<>();
    List<AbstractValue> level = new ArrayList<>(values);
    for (int depth = 0; !level.isEmpty(); depth++) {
      List<AbstractValue> next = new ArrayList<>();
      for (AbstractValue value : level) {
        found.addAll(value.sources());
        for (int id : value.references()) {
          if (depth < DEEPEST && opened.add(id)) {
            state.object(id).ifPresent(object -> next.addAll(parts(object)));
          }
        }
      }
      level = next;
    }
    return found;
  }

  /** Returns the ids of the objects that {@code value} refers to, directly or through others. */
  public static Set<Integer> reachable(AbstractValue value, State state) {
    Set<Integer> found = new TreeSet<>();
    reach(value, state, found, DEEPEST);
    return found;
  }

  /** Like {@link #reachable}, but also through what a function has captured. */
  public static Set<Integer> kept(AbstractValue value, State state) {
    Set<Integer> found = reachable(value, state);
    for (int id : List.copyOf(found)) {
      state
          .object(id, HeapObject.Closure.class)
          .ifPresent(
              function -> named(function).forEach(part -> reach(part, state, found, DEEPEST)));
    }
    return found;
  }

  /** Returns the captured values that the code of a function names. */
  public static Stream<AbstractValue> named(HeapObject.Closure function) {
    Set<String> names = new TreeSet<>();
    new TreeWalk(part -> part.simpleName().ifPresent(names::add)).visit(function.code());
    return names.stream().filter(function.captured()::containsKey).map(function.captured()::get);
  }

  /**
   * Returns whether {@code value} is or holds an object with a protocol state, such as a client.
   */
  public static boolean holdsClient(AbstractValue value, State state) {
    return holdsClient(value, state, DEEPEST);
  }

  private static boolean holdsClient(AbstractValue value, State state, int depth) {
    return value.references().stream()
        .anyMatch(id ->
            !state.statuses(id).isEmpty()
                || (depth > 0
                    && state.object(id).stream()
                        .flatMap(Sources::ownParts)
                        .anyMatch(part -> holdsClient(part, state, depth - 1))));
  }

  private static Stream<AbstractValue> ownParts(HeapObject object) {
    return object instanceof Instance instance
        ? instance.fields().entrySet().stream()
            .filter(field -> !field.getKey().equals(Instance.OUTER))
            .map(Map.Entry::getValue)
        : parts(object).stream();
  }

  /** Returns whether another object holds the object {@code id}. A supplier only passes that on. */
  public static boolean isHeld(int id, State state) {
    return isHeld(id, state, DEEPEST);
  }

  private static boolean isHeld(int id, State state, int depth) {
    for (int other : state.objectIds()) {
      Optional<HeapObject> holder =
          state
              .object(other)
              .filter(it -> parts(it).stream().anyMatch(part -> part.references().contains(id)));
      if (other != id
          && holder.isPresent()
          && (depth == 0 || !isSupplier(holder.get()) || isHeld(other, state, depth - 1))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the local variable {@code x} of {@code () -> x} or {@code () -> x.get()}. */
  private static List<AbstractValue> suppliedBy(HeapObject.Closure function) {
    if (!(function.code() instanceof Expression.Lambda lambda
        && lambda.parameters().isEmpty()
        && lambda.body() instanceof Statement.ExpressionStatement only)) {
      return List.of();
    }
    Optional<Expression> source =
        only.expression() instanceof Expression.Call call
                && call.name().equals("get")
                && call.arguments().isEmpty()
            ? call.scope()
            : Optional.of(only.expression());
    return source.flatMap(Expression::simpleName).map(function.captured()::get).stream().toList();
  }

  /** Returns whether {@code object} is a function, or a {@code Supplier} with state. */
  public static boolean isSupplier(HeapObject object) {
    return object instanceof HeapObject.Closure
        || (object instanceof LibraryObject library && library.type().is(SUPPLIER))
        || (object instanceof Instance own && own.type().superTypeNames().contains(SUPPLIER));
  }

  /** Returns the objects that were made since {@code before} and put into a list or a stream. */
  public static Stream<HeapObject> collectedSince(State before, State after) {
    return after.objectsBeside(before).values().stream()
        .filter(Sequence.class::isInstance)
        .flatMap(sequence -> parts(sequence).stream())
        .flatMap(element -> element.references().stream())
        .filter(id -> before.object(id).isEmpty())
        .flatMap(id -> after.object(id).stream());
  }

  private static void reach(AbstractValue value, State state, Set<Integer> found, int depth) {
    for (int id : value.references()) {
      boolean isNew = found.add(id) && depth > 0;
      if (isNew) {
        state
            .object(id)
            .ifPresent(
                object -> parts(object).forEach(part -> reach(part, state, found, depth - 1)));
      }
    }
  }

  /**
   * Returns the values that {@code object} holds. Of those that a function has captured, only the
   * {@code x} of {@code () -> x} counts.
   */
  public static Collection<AbstractValue> parts(HeapObject object) {
    if (object instanceof Instance instance) {
      return instance.fields().values();
    } else if (object instanceof LibraryObject library) {
      return library.attributes().values();
    } else if (object instanceof Sequence sequence) {
      return sequence.elements();
    } else if (object instanceof ConfigMap map) {
      List<AbstractValue> values = new ArrayList<>(map.others());
      map.entries().values().forEach(entry -> values.add(entry.value()));
      return values;
    }
    return object instanceof HeapObject.Closure supplier ? suppliedBy(supplier) : List.of();
  }

  /** Returns the values that {@code object} holds, and those that a closure sees. */
  static List<AbstractValue> held(HeapObject object) {
    if (object instanceof HeapObject.Closure closure) {
      List<AbstractValue> seen = new ArrayList<>(new TreeMap<>(closure.captured()).values());
      seen.add(closure.self());
      return seen;
    }
    return List.copyOf(parts(object));
  }
}
