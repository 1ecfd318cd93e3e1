package dev.eoslint.analyzer.engine.typestate;

import dev.eoslint.analyzer.engine.domain.IdMap;
import dev.eoslint.analyzer.engine.witness.Step;
import dev.eoslint.analyzer.engine.witness.Witness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The immutable set of typestates that one object can be in, each with the {@link Flag} values
 * under which it arises: for example "in a transaction if {@code begun}, otherwise idle". This
 * keeps typestates path-sensitive across joins.
 */
public final class GuardedTypestates implements IdMap.Tagged {

  /** The flags by protocol state; none where it is possible whatever they are. */
  private final Map<Typestate, Map<Flag, Boolean>> conditions;

  /** The keys of the conditions, which each call looks through. */
  private final Typestate[] statuses;

  /** All flags of the conditions, which each call and assignment looks through. */
  private Flag @Nullable [] flags;

  /** Zero until it is asked for. */
  private long tags;

  /**
   * How runs come to each protocol state. It is no part of equality, and most objects have none.
   */
  private final Map<Typestate, Witness> witnesses;

  /** Nearly every call in a transaction may throw, so this is asked for again and again. */
  private @Nullable GuardedTypestates afterGuessedFailure;

  /** The witnesses that were last joined into these, and so have nothing to add. */
  private Map<Typestate, Witness> absorbed = Map.of();

  GuardedTypestates(Map<Typestate, Map<Flag, Boolean>> conditions) {
    this(conditions, Map.of());
  }

  /** Takes maps that nobody changes afterwards. */
  private GuardedTypestates(
      Map<Typestate, Map<Flag, Boolean>> conditions, Map<Typestate, Witness> witnesses) {
    this.conditions = conditions;
    this.witnesses = witnesses;
    this.statuses = conditions.keySet().toArray(new Typestate[conditions.size()]);
  }

  public static GuardedTypestates certain(Typestate status) {
    return new GuardedTypestates(Map.of(status, Map.of()));
  }

  public static GuardedTypestates anyOf(Set<Typestate> statuses) {
    Map<Typestate, Map<Flag, Boolean>> all = new LinkedHashMap<>();
    statuses.forEach(status -> all.put(status, Map.of()));
    return new GuardedTypestates(all);
  }

  Map<Typestate, Map<Flag, Boolean>> conditions() {
    return Collections.unmodifiableMap(conditions);
  }

  public Set<Typestate> all() {
    return conditions().keySet();
  }

  @Override
  public long tags() {
    if (tags == 0) {
      long all = hasWitnesses() ? TypestateTags.WITNESSED : 0;
      for (Typestate status : statuses) {
        all |= TypestateTags.of(status);
      }
      for (Map<Flag, Boolean> when : conditions.values()) {
        all |= when.isEmpty() ? 0 : TypestateTags.FLAGGED;
      }
      tags = all;
    }
    return tags;
  }

  /** Adds those of one kind to {@code found}. */
  public <T> void collect(Class<T> kind, List<T> found) {
    for (Typestate status : statuses) {
      if (kind.isInstance(status)) {
        found.add(kind.cast(status));
      }
    }
  }

  public boolean isAny(Predicate<Typestate> property) {
    for (Typestate status : statuses) {
      if (property.test(status)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns what is possible where two paths meet.
   *
   * @param here the flags that hold on this path and not on the other one
   * @param there the flags that hold on the other path and not on this one
   */
  public GuardedTypestates or(
      GuardedTypestates other, Map<Flag, Boolean> here, Map<Flag, Boolean> there) {

    Map<Typestate, Map<Flag, Boolean>> joined = new LinkedHashMap<>();
    conditions.forEach((status, when) -> {
      Map<Flag, Boolean> whenThere = other.conditions.get(status);
      joined.put(
          status, whenThere == null ? with(when, here) : onBoth(when, here, whenThere, there));
    });
    other.conditions.forEach((status, when) -> {
      if (!conditions.containsKey(status)) {
        joined.put(status, with(when, there));
      }
    });
    // Keeping this object lets later joins skip it.
    return (withCommonAnswer(joined).equals(conditions)
            ? this
            : new GuardedTypestates(joined, witnesses))
        .withWitnessesOf(other);
  }

  /** Returns these protocol states, which the paths of {@code other} lead to as well. */
  @SuppressWarnings("ReferenceEquality") // a comparison of the entries costs as much as the join
  public GuardedTypestates withWitnessesOf(GuardedTypestates other) {
    if (other.witnesses.isEmpty()
        || other.witnesses == absorbed
        || witnesses.equals(other.witnesses)) {
      return this;
    }
    Map<Typestate, Witness> joined = new HashMap<>(witnesses);
    other.witnesses.forEach((status, witness) -> joined.merge(status, witness, Witness::or));
    GuardedTypestates both =
        joined.equals(witnesses) ? this : new GuardedTypestates(conditions, joined);
    both.absorbed = other.witnesses;
    return both;
  }

  /** Returns the same after an exception from a call that is not known to throw. */
  public GuardedTypestates afterGuessedFailure() {
    if (afterGuessedFailure == null) {
      Step failure = new Step.Failure(false);
      afterGuessedFailure = withWitnesses((status, witness) -> witness.then(failure));
    }
    return afterGuessedFailure;
  }

  private boolean hasWitnesses() {
    return !witnesses.isEmpty();
  }

  public Witness witnessOf(Typestate status) {
    return witnesses.getOrDefault(status, Witness.NONE);
  }

  public GuardedTypestates withWitnesses(BiFunction<Typestate, Witness, Witness> change) {
    Map<Typestate, Witness> changed = new HashMap<>();
    for (Typestate status : statuses) {
      changed.put(status, change.apply(status, witnessOf(status)));
    }
    return changed.equals(witnesses) ? this : new GuardedTypestates(conditions, changed);
  }

  private static Map<Flag, Boolean> onBoth(
      Map<Flag, Boolean> whenHere,
      Map<Flag, Boolean> here,
      Map<Flag, Boolean> whenThere,
      Map<Flag, Boolean> there) {
    if (whenHere.equals(whenThere)) {
      return whenHere;
    }
    Map<Flag, Boolean> common = new LinkedHashMap<>();
    BiConsumer<Flag, Boolean> keep =
        (flag, value) -> {
          Boolean other = whenThere.get(flag);
          if (value.equals(other == null ? there.get(flag) : other)) {
            common.put(flag, value);
          }
        };
    whenHere.forEach(keep);
    here.forEach((flag, value) -> {
      if (!whenHere.containsKey(flag)) {
        keep.accept(flag, value);
      }
    });
    return common;
  }

  private static Map<Flag, Boolean> with(Map<Flag, Boolean> when, Map<Flag, Boolean> more) {
    if (when.isEmpty()) {
      return more;
    } else if (when.keySet().containsAll(more.keySet())) {
      return when;
    }
    Map<Flag, Boolean> extended = new LinkedHashMap<>(when);
    more.forEach(extended::putIfAbsent);
    return extended;
  }

  private static Map<Flag, Boolean> inCommon(Map<Flag, Boolean> left, Map<Flag, Boolean> right) {
    Map<Flag, Boolean> common = new LinkedHashMap<>(left);
    common.entrySet().retainAll(right.entrySet());
    return common;
  }

  private static Map<Typestate, Map<Flag, Boolean>> withCommonAnswer(
      Map<Typestate, Map<Flag, Boolean>> joined) {
    List<QueryAnswer> answers = new ArrayList<>();
    for (Typestate status : joined.keySet()) {
      if (status instanceof QueryAnswer answer) {
        answers.add(answer);
      }
    }
    if (answers.size() > 1) {
      answers.forEach(joined::remove);
      joined.put(QueryAnswer.common(answers), Map.of());
    }
    return joined;
  }

  @SuppressWarnings("ReferenceEquality") // most changes leave most protocol states as they are
  public GuardedTypestates map(UnaryOperator<Typestate> change) {
    boolean any = false;
    for (Typestate status : statuses) {
      any |= change.apply(status) != status;
    }
    return any ? move(status -> Optional.of(change.apply(status))) : this;
  }

  public GuardedTypestates move(Function<Typestate, Optional<Typestate>> step) {
    Map<Typestate, Map<Flag, Boolean>> moved = new LinkedHashMap<>();
    Map<Typestate, Witness> followed = new HashMap<>();
    conditions.forEach((status, when) ->
        step.apply(status)
            .ifPresent(next -> {
              moved.merge(next, when, GuardedTypestates::inCommon);
              if (hasWitnesses()) {
                followed.merge(next, witnessOf(status), Witness::or);
              }
            }));
    return new GuardedTypestates(moved, followed);
  }

  /**
   * Returns the flags that tell {@code some} of the protocol states from all others, each with the
   * value that it has in those.
   */
  public Map<Flag, Boolean> telling(Predicate<Typestate> some) {
    if (!isDivided(some)) {
      return Map.of();
    }
    // Such a flag has a value in every state, so those of the first are all the candidates.
    Map<Flag, Boolean> telling = new LinkedHashMap<>(conditions.values().iterator().next());
    telling.replaceAll((flag, value) -> value == some.test(statuses[0]));
    telling.entrySet().removeIf(flag -> !tells(flag.getKey(), flag.getValue(), some));
    return telling;
  }

  private boolean tells(Flag flag, boolean value, Predicate<Typestate> some) {
    return conditions.entrySet().stream()
        .allMatch(possible ->
            Boolean.valueOf(value == some.test(possible.getKey()))
                .equals(possible.getValue().get(flag)));
  }

  private boolean isDivided(Predicate<Typestate> some) {
    return conditions.keySet().stream().anyMatch(some)
        && !conditions.keySet().stream().allMatch(some);
  }

  /** Returns what is possible when {@code flag} has this value; all if that excludes everything. */
  public GuardedTypestates when(Flag flag, boolean value) {
    if (!dependOn(flag)) {
      return this;
    }
    Map<Typestate, Map<Flag, Boolean>> left = new LinkedHashMap<>(conditions);
    left.values().removeIf(when -> Boolean.valueOf(!value).equals(when.get(flag)));
    return left.isEmpty() || left.size() == conditions.size()
        ? this
        : move(status -> Optional.of(status).filter(left::containsKey));
  }

  /** Returns the same without what depends on a flag that may have changed. */
  public GuardedTypestates without(Flag assigned) {
    return dependOn(assigned) ? withoutFlags(flag -> flag.dependsOn(assigned)) : this;
  }

  /** Returns the same without the flags of calls that came after {@code activation}. */
  public GuardedTypestates withoutCallsAfter(int activation) {
    for (Flag flag : flags()) {
      if (flag.isOfCallAfter(activation)) {
        return withoutFlags(each -> each.isOfCallAfter(activation));
      }
    }
    return this;
  }

  /** Returns the same with {@code to} in the place of {@code from}. */
  public GuardedTypestates renamed(Flag from, Flag to, boolean negated) {
    if (!dependOn(from)) {
      return this;
    }
    return withConditions((when, renamed) -> {
      renamed.clear();
      when.forEach((flag, value) ->
          renamed.put(flag.renamed(from, to), value != (negated && flag.equals(from))));
    });
  }

  /** Returns the same where {@code to} holds whenever {@code from} does, or does not. */
  public GuardedTypestates copied(Flag from, Flag to, boolean negated) {
    if (!dependOn(from)) {
      return this;
    }
    return withConditions((when, extended) ->
        when.forEach((flag, value) -> {
          if (!flag.renamed(from, to).equals(flag)) {
            extended.put(flag.renamed(from, to), value != (negated && flag.equals(from)));
          }
        }));
  }

  /** Replaces the protocol states that do not depend on which constant something is. */
  public GuardedTypestates mapNotToldApartBy(
      Collection<Flag> flags, UnaryOperator<Typestate> change) {
    GuardedTypestates changed =
        map(status -> {
          Map<Flag, Boolean> when = conditions.getOrDefault(status, Map.of());
          return flags.stream().anyMatch(flag -> tellsConstant(flag, when))
              ? status
              : change.apply(status);
        });
    return changed.equals(this) ? this : changed;
  }

  /**
   * Replaces the protocol states that {@code flag} tells from one that the change leaves as it is.
   */
  public GuardedTypestates mapToldApartBy(Flag flag, UnaryOperator<Typestate> change) {
    if (!dependOn(flag)) {
      return this;
    }
    List<Typestate> staying =
        Stream.of(statuses).filter(status -> change.apply(status).equals(status)).toList();
    return map(status ->
        staying.stream().anyMatch(other -> differIn(flag, status, other))
            ? change.apply(status)
            : status);
  }

  private boolean differIn(Flag flag, Typestate one, Typestate other) {
    Map<Flag, Boolean> there = conditions.getOrDefault(other, Map.of());
    return conditions.getOrDefault(one, Map.of()).entrySet().stream()
        .anyMatch(here ->
            here.getKey().isAbout(flag)
                && Boolean.valueOf(!here.getValue()).equals(there.get(here.getKey())));
  }

  private static boolean tellsConstant(Flag flag, Map<Flag, Boolean> when) {
    return Boolean.TRUE.equals(when.get(flag.whetherNull()))
        || when.keySet().stream()
            .anyMatch(told -> told.isAbout(flag) && told.aspect() instanceof Flag.IsConstant);
  }

  public GuardedTypestates withoutFlags(Predicate<Flag> gone) {
    return Stream.of(flags()).noneMatch(gone)
        ? this
        : withConditions((when, kept) -> kept.keySet().removeIf(gone));
  }

  /** Gives {@code edit} the flags of each protocol state, and a copy of them to change. */
  private GuardedTypestates withConditions(
      BiConsumer<Map<Flag, Boolean>, Map<Flag, Boolean>> edit) {
    Map<Typestate, Map<Flag, Boolean>> changed = new LinkedHashMap<>();
    conditions.forEach((status, when) ->
        edit.accept(when, changed.computeIfAbsent(status, key -> new LinkedHashMap<>(when))));
    return new GuardedTypestates(changed, witnesses);
  }

  /** Returns whether a flag of the conditions tells something of a variable or field. */
  private boolean dependOn(Flag variable) {
    for (Flag flag : flags()) {
      if (flag.owner() == variable.owner() && flag.dependsOn(variable)) {
        return true;
      }
    }
    return false;
  }

  private Flag[] flags() {
    if (flags == null) {
      List<Flag> all = new ArrayList<>();
      conditions.values().forEach(when -> all.addAll(when.keySet()));
      flags = all.toArray(new Flag[0]);
    }
    return flags;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GuardedTypestates possible && conditions.equals(possible.conditions);
  }

  @Override
  public int hashCode() {
    return conditions.hashCode();
  }
}
