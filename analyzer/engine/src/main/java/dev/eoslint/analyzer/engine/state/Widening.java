package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The widening operator, which makes the analysis of loops and recursion converge. It compares the
 * abstract states at the start of two iterations. If the earlier one covers the later one, further
 * iterations show nothing new; otherwise the constants that differ become unknown.
 */
public final class Widening {
  /**
   * Each further round has made a value unknown, so this only guards against pathological input.
   */
  public static final int MOST_ROUNDS = 12;

  private static final int DEEPEST = 2;
  private final State earlier;
  private final State later;
  private final Set<Integer> widened = new HashSet<>();
  private boolean changed;

  private Widening(State earlier, State later) {
    this.earlier = earlier;
    this.later = later;
  }

  /** Makes {@code later} cover both states, and returns true, unless {@code earlier} does. */
  public static boolean widen(State earlier, State later) {
    Widening widening = new Widening(earlier, later);
    new TreeMap<>(earlier.variables())
        .forEach((name, before) ->
            later
                .variable(name)
                .ifPresent(after -> later.makeUnknown(name, widening.widened(before, after))));
    later
        .objectsBeside(earlier)
        .keySet()
        .forEach(id -> earlier.object(id).ifPresent(before -> widening.widen(id, before)));
    widening.changed |=
        earlier.protocol().assumptions().entrySet().stream()
            .anyMatch(flag -> !later.known(flag.getKey()).equals(Optional.of(flag.getValue())));
    if (widening.changed) {
      later.joinWith(earlier);
    }
    return widening.changed;
  }

  /**
   * Returns whether code that has run with {@code before} has done all that it would with {@code
   * after}.
   */
  public static boolean covers(
      AbstractValue before, State earlier, AbstractValue after, State later) {
    return new Widening(earlier, later).covers(before, after, DEEPEST);
  }

  private void widen(int id, HeapObject before) {
    HeapObject after = later.object(id).orElseThrow();
    if (covers(before, after, DEEPEST) || !widened.add(id)) {
      return;
    }
    changed = true;
    if (before instanceof Instance old && after instanceof Instance now) {
      now.fields()
          .forEach((name, value) -> {
            AbstractValue wide =
                widened(old.fields().getOrDefault(name, AbstractValue.opaque()), value);
            later.update(id, later.object(id, Instance.class).orElseThrow().with(name, wide));
          });
    } else {
      Escapes.escape(new AbstractValue.Reference(id), later);
    }
  }

  private AbstractValue widened(AbstractValue before, AbstractValue after) {
    if (covers(before, after, DEEPEST)) {
      return after;
    }
    changed = true;
    Escapes.share(before, later);
    Escapes.share(after, later);
    // An object that each round makes anew stands for those of all later rounds.
    for (int id : after.references()) {
      later
          .object(id, Instance.class)
          .filter(made -> made.constant().isEmpty() && earlier.object(id).isEmpty())
          .ifPresent(made ->
              earlier.objects(before, Instance.class).stream()
                  .filter(old -> old.creation().equals(made.creation()))
                  .findFirst()
                  .ifPresent(old -> widen(id, old)));
    }
    return after.references().isEmpty() && !(after instanceof AbstractValue.Null)
        ? Constants.forgotten(after, later)
        : after;
  }

  private boolean covers(AbstractValue before, AbstractValue after, int depth) {
    return before.equals(after)
        || after.alternatives().stream()
            .allMatch(
                now -> before.alternatives().stream().anyMatch(old -> coversOne(old, now, depth)));
  }

  private boolean coversOne(AbstractValue before, AbstractValue after, int depth) {
    if (before.equals(after) || before instanceof AbstractValue.Opaque) {
      return true;
    } else if (before instanceof AbstractValue.Scalar) {
      List<String> old = Scalars.constants(before);
      List<String> now = Scalars.constants(after);
      return old.isEmpty() || (!now.isEmpty() && old.containsAll(now));
    }
    Optional<HeapObject> old = earlier.object(before, HeapObject.class);
    Optional<HeapObject> now = later.object(after, HeapObject.class);
    return old.filter(LibraryObject.class::isInstance).isPresent()
        || (old.isPresent()
            && now.isPresent()
            && (depth == 0 || covers(old.get(), now.get(), depth - 1)));
  }

  private boolean covers(HeapObject before, HeapObject after, int depth) {
    if (before instanceof Instance old && after instanceof Instance now) {
      return old.type().equals(now.type())
          && old.creation().equals(now.creation())
          && old.sharing().compareTo(now.sharing()) >= 0
          && covers(old.fields(), now.fields(), depth);
    } else if (before instanceof Sequence old && after instanceof Sequence now) {
      return old.complete()
          ? old.equals(now)
              || (!old.elements().isEmpty()
                  && old.elements().stream().noneMatch(each -> Constants.are(each, earlier))
                  && coversElements(old, now, depth))
          : coversElements(old, now, depth);
    } else if (before instanceof ConfigMap old && after instanceof ConfigMap now) {
      return old.hasEscaped()
          || (!now.hasEscaped()
              && old.complete() == now.complete()
              && old.entries().keySet().equals(now.entries().keySet())
              && old.entries().entrySet().stream()
                  .allMatch(entry ->
                      covers(
                          entry.getValue(),
                          now.entries().getOrDefault(entry.getKey(), entry.getValue()),
                          depth)));
    } else if (before instanceof LibraryObject old && after instanceof LibraryObject now) {
      return !old.type().name().startsWith("java.lang.")
          || covers(old.attributes(), now.attributes(), depth);
    }
    return before instanceof Closure old
        && after instanceof Closure now
        && old.code().site().equals(now.code().site());
  }

  private boolean covers(ConfigMap.Entry before, ConfigMap.Entry after, int depth) {
    return (before.conditional() || !after.conditional())
        && covers(before.value(), after.value(), depth);
  }

  private boolean covers(
      Map<String, AbstractValue> before, Map<String, AbstractValue> after, int depth) {
    return before.entrySet().stream()
        .allMatch(
            old -> covers(old.getValue(), after.getOrDefault(old.getKey(), old.getValue()), depth));
  }

  private boolean coversElements(Sequence before, Sequence after, int depth) {
    return before.elements().isEmpty()
        || after.elements().stream()
            .filter(each -> !each.references().isEmpty())
            .allMatch(now -> before.elements().stream().anyMatch(old -> covers(old, now, depth)));
  }
}
