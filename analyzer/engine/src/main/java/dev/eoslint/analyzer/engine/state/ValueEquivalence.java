package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the inputs of two calls, each in its own abstract state, are equivalent, so that
 * the summary of one call can be reused for the other. It compares the object graphs to a bounded
 * depth and pairs corresponding objects. It also computes coarser keys that recognize repeated
 * calls.
 */
public final class ValueEquivalence {

  private static final int DEEPEST = 4;
  private static final int DEEPEST_OUTLINE = 1;

  private final State left;
  private final State right;
  private final Map<Integer, Integer> pairs = new HashMap<>();

  private ValueEquivalence(State left, State right) {
    this.left = left;
    this.right = right;
  }

  /** Returns the counterpart in {@code right} of each object in {@code left}, if they are alike. */
  public static Optional<Map<Integer, Integer>> of(
      List<AbstractValue> earlier, State left, List<AbstractValue> later, State right) {
    ValueEquivalence likeness = new ValueEquivalence(left, right);
    return likeness.all(earlier, later, DEEPEST) ? Optional.of(likeness.pairs) : Optional.empty();
  }

  /**
   * Returns a key for {@code value} that is comparable across executions: its constants, types and
   * functions.
   */
  public static Object outline(AbstractValue value, State state) {
    return outline(value, state, DEEPEST_OUTLINE, scalar -> scalar);
  }

  /** Like {@link #outline}, but equal for the same constant wherever that is written. */
  public static Object outlineByText(AbstractValue value, State state) {
    return outline(
        value,
        state,
        DEEPEST_OUTLINE,
        scalar -> scalar.text().<Object>map(text -> text).orElse(scalar));
  }

  private static Object outline(
      AbstractValue value, State state, int depth, Function<Value, Object> ofScalar) {
    if (value instanceof AbstractValue.Scalar scalar) {
      // A time stamp in a field, such as that of the last commit, is no more known than any value.
      boolean isStamp = depth < DEEPEST_OUTLINE && scalar.value() instanceof Value.Random;
      return isStamp ? Set.of() : ofScalar.apply(scalar.value());
    }
    Set<Object> parts = new HashSet<>();
    for (HeapObject object : state.objects(value, HeapObject.class)) {
      if (object instanceof Instance instance) {
        parts.add(instance.type());
      } else if (object instanceof Closure closure) {
        parts.add(closure.code().site());
      } else if (object instanceof LibraryObject library) {
        library.creation().ifPresent(parts::add);
      }
      if (depth > 0) {
        Sources.held(object).forEach(part -> parts.add(outline(part, state, depth - 1, ofScalar)));
      }
    }
    parts.remove(Set.of());
    return parts;
  }

  private boolean all(List<AbstractValue> these, List<AbstractValue> those, int depth) {
    return these.size() == those.size()
        && IntStream.range(0, these.size())
            .allMatch(index -> values(these.get(index), those.get(index), depth));
  }

  private boolean values(AbstractValue one, AbstractValue other, int depth) {
    if (one.sources().isEmpty() != other.sources().isEmpty()
        || (Sequences.isStrategy(one, left) && !one.selection().equals(other.selection()))) {
      return false;
    } else if (one instanceof AbstractValue.Reference a
        && other instanceof AbstractValue.Reference b) {
      return objects(a.id(), b.id(), depth);
    } else if (one instanceof AbstractValue.Choice a && other instanceof AbstractValue.Choice b) {
      return all(a.alternatives(), b.alternatives(), depth);
    } else if (one instanceof AbstractValue.Scalar a && other instanceof AbstractValue.Scalar b) {
      return a.value().equals(b.value());
    } else if (one instanceof AbstractValue.Opaque a && other instanceof AbstractValue.Opaque b) {
      return a.type().equals(b.type()) && a.reply().equals(b.reply());
    }
    return one.equals(other);
  }

  private boolean objects(int one, int other, int depth) {
    Integer paired = pairs.putIfAbsent(one, other);
    if (paired != null) {
      return paired == other;
    } else if (one != other && (Clients.isClient(one, left) || Clients.isClient(other, right))) {
      return false;
    }
    HeapObject a = left.object(one).orElse(null);
    HeapObject b = right.object(other).orElse(null);
    if (a == null || b == null || a.getClass() != b.getClass()) {
      return false;
    } else if (a instanceof Instance x && b instanceof Instance y) {
      return x.type().equals(y.type()) && (depth == 0 || fields(x, y, depth - 1));
    }
    return haveOneShape(a, b) && (depth == 0 || all(Sources.held(a), Sources.held(b), depth - 1));
  }

  /** A field that was never read has no entry, and reading it makes none but an opaque one. */
  private boolean fields(Instance one, Instance other, int depth) {
    return Stream.concat(one.fields().keySet().stream(), other.fields().keySet().stream())
        .distinct()
        .allMatch(name -> {
          AbstractValue a = one.fields().get(name);
          AbstractValue b = other.fields().get(name);
          return (a == null || b == null)
              ? (a == null ? b : a) instanceof AbstractValue.Opaque
              : values(a, b, depth);
        });
  }

  private static boolean haveOneShape(HeapObject one, HeapObject other) {
    if (one instanceof ConfigMap a && other instanceof ConfigMap b) {
      return a.complete() == b.complete()
          && List.copyOf(a.entries().keySet()).equals(List.copyOf(b.entries().keySet()))
          && certaintyOf(a).equals(certaintyOf(b));
    } else if (one instanceof Closure a && other instanceof Closure b) {
      return a.code().site().equals(b.code().site());
    } else if (one instanceof LibraryObject a && other instanceof LibraryObject b) {
      return a.type().equals(b.type()) && a.attributes().keySet().equals(b.attributes().keySet());
    }
    return one instanceof Sequence a
        && other instanceof Sequence b
        && a.complete() == b.complete()
        && (a.shape() == Sequence.Shape.LOOSE) == (b.shape() == Sequence.Shape.LOOSE)
        && a.listing().equals(b.listing());
  }

  private static List<Boolean> certaintyOf(ConfigMap map) {
    return map.entries().values().stream().map(ConfigMap.Entry::conditional).toList();
  }
}
