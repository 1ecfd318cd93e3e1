package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.IdMap;
import dev.eoslint.analyzer.engine.domain.SharedMap;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.engine.typestate.GuardedTypestates;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.engine.typestate.TypestateTags;
import dev.eoslint.analyzer.engine.witness.PathTrace;
import dev.eoslint.analyzer.engine.witness.Step;
import dev.eoslint.analyzer.engine.witness.Witness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The part of an abstract state that holds the possible typestates (protocol states) of each
 * object, together with the path condition: the values that this path assumes for {@link Flag}
 * predicates. Assuming a flag rules out the typestates that contradict it. Changed in place.
 */
public final class ProtocolStates {

  private IdMap<GuardedTypestates> statuses;

  /** What this path takes flags to be, whatever values say. */
  private SharedMap<Flag, Boolean> assumptions;

  /** The conditions and handlers that all paths to this point have passed. */
  private PathTrace way = PathTrace.EMPTY;

  private FlagCopies copies = FlagCopies.NONE;

  private ProtocolStates(IdMap<GuardedTypestates> statuses, SharedMap<Flag, Boolean> assumptions) {
    this.statuses = statuses;
    this.assumptions = assumptions;
  }

  /** Returns those of no object. */
  static ProtocolStates none() {
    return new ProtocolStates(IdMap.empty(), SharedMap.empty());
  }

  ProtocolStates copy() {
    ProtocolStates copy = new ProtocolStates(statuses, assumptions.copy());
    copy.way = way;
    copy.copies = copies;
    return copy;
  }

  PathTrace way() {
    return way;
  }

  void takeStep(Step step) {
    way = way.then(step);
  }

  boolean hasWitnesses() {
    return statuses.has(TypestateTags.WITNESSED);
  }

  /** Returns the ids of the objects whose protocol states have witnesses. */
  List<Integer> witnessed() {
    if (!hasWitnesses()) {
      return List.of();
    }
    List<Integer> ids = new ArrayList<>();
    statuses.forEach(TypestateTags.WITNESSED, (id, possible) -> ids.add(id));
    return ids;
  }

  Witness witnessOf(int id, Typestate status) {
    return statuses.get(id).map(possible -> possible.witnessOf(status)).orElse(Witness.NONE);
  }

  void changeWitnesses(int id, BiFunction<Typestate, Witness, Witness> change) {
    statuses.get(id).ifPresent(possible -> set(id, possible.withWitnesses(change)));
  }

  void noteGuessedFailure() {
    statuses = statuses.replaceAll(TypestateTags.WITNESSED, GuardedTypestates::afterGuessedFailure);
  }

  Set<Typestate> of(int id) {
    return statuses.get(id).map(GuardedTypestates::all).orElseGet(Set::of);
  }

  <T> List<T> of(int id, Class<T> kind) {
    GuardedTypestates possible = statuses.get(id).orElse(null);
    if (possible == null) {
      return List.of();
    }
    List<T> found = new ArrayList<>(1);
    possible.collect(kind, found);
    return found;
  }

  <T> List<T> all(Class<T> kind) {
    List<T> found = new ArrayList<>();
    statuses.forEach(TypestateTags.ofKind(kind), (id, possible) -> possible.collect(kind, found));
    return found;
  }

  /** Returns the ids whose typestates are not the same object in {@code other}. */
  public Set<Integer> idsBeside(ProtocolStates other) {
    Set<Integer> ids = new LinkedHashSet<>();
    statuses.forEachBeside(other.statuses, (id, possible) -> ids.add(id));
    return ids;
  }

  /** Returns the ids of the objects, in ascending order. */
  Set<Integer> ids() {
    return statuses.ids();
  }

  /**
   * Returns the ids of the objects that can be in such a protocol state, in ascending order. It
   * skips each {@link PathFact}.
   */
  public Set<Integer> idsOf(Predicate<Typestate> property) {
    return idsOf(TypestateTags.PROTOCOL, property);
  }

  /** As above, for the typestates or facts of one kind. */
  public Set<Integer> idsOf(Class<?> kind) {
    return idsOf(TypestateTags.ofKind(kind), kind::isInstance);
  }

  private Set<Integer> idsOf(long tags, Predicate<Typestate> property) {
    Set<Integer> ids = new LinkedHashSet<>();
    statuses.forEach(
        tags,
        (id, possible) -> {
          if (possible.isAny(property)) {
            ids.add(id);
          }
        });
    return ids;
  }

  public boolean has(Class<? extends Typestate> kind) {
    return statuses.anyMatch(
        TypestateTags.ofKind(kind), possible -> possible.isAny(kind::isInstance));
  }

  public boolean hasClient() {
    return statuses.has(TypestateTags.OF_CLIENT);
  }

  public boolean hasUnusable() {
    return statuses.anyMatch(
        TypestateTags.OF_CLIENT, possible -> possible.isAny(Typestate::isUnusable));
  }

  boolean isUnfinished() {
    return statuses.has(TypestateTags.UNFINISHED);
  }

  boolean watches(Frame frame) {
    return statuses.anyMatch(
        TypestateTags.PROTOCOL, possible -> possible.isAny(status -> status.watches(frame)));
  }

  void set(int id, GuardedTypestates possible) {
    statuses = statuses.with(id, possible);
  }

  void change(int id, UnaryOperator<Typestate> change) {
    statuses.get(id).ifPresent(before -> set(id, before.map(change)));
  }

  void changeAll(UnaryOperator<Typestate> change) {
    statuses = statuses.replaceAll(TypestateTags.PROTOCOL, possible -> possible.map(change));
  }

  /**
   * Applies what a catch block shows of each client. A fatal error breaks only the one that threw
   * it, so if several are in question, the catch block alone proves none of them broken.
   */
  public void enterHandler(UnaryOperator<Typestate> caught) {
    Predicate<Typestate> mayHaveThrown = status -> caught.apply(status).isBroken();
    boolean several = idsOf(TypestateTags.UNFINISHED, mayHaveThrown).size() > 1;
    changeAll(status ->
        several && !status.isBroken() && mayHaveThrown.test(status)
            ? status.afterUnseenUse()
            : caught.apply(status));
  }

  /**
   * Applies {@code change} to each protocol state that is not correlated with the enum constant in
   * any of {@code flags}.
   */
  public void changeNotToldApartBy(Collection<Flag> flags, UnaryOperator<Typestate> change) {
    statuses =
        statuses.replaceAll(
            TypestateTags.PROTOCOL, possible -> possible.mapNotToldApartBy(flags, change));
  }

  /**
   * Replaces each protocol state that {@code flag} tells from one that the change leaves as it is.
   */
  public void changeToldApartBy(Flag flag, UnaryOperator<Typestate> change) {
    statuses =
        statuses.replaceAll(
            TypestateTags.FLAGGED, possible -> possible.mapToldApartBy(flag, change));
  }

  /**
   * Applies a transition to an object; returns false, and changes nothing, if none of its states
   * has a successor.
   */
  boolean move(int id, Function<Typestate, Optional<Typestate>> step) {
    Optional<GuardedTypestates> after = statuses.get(id).map(before -> before.move(step));
    if (after.isPresent() && after.get().all().isEmpty()) {
      return false;
    }
    after.ifPresent(possible -> set(id, possible));
    return true;
  }

  /** Takes over what a task that started from these states and ended in {@code task} did. */
  public void afterTask(ProtocolStates task) {
    for (int id : idsOf(Typestate::isOfClient)) {
      Set<Typestate> before = of(id);
      Set<Typestate> after = new LinkedHashSet<>();
      task.of(id).forEach(status -> status.afterTask(before).ifPresent(after::add));
      if (!after.isEmpty()) {
        set(id, GuardedTypestates.anyOf(after));
      }
    }
  }

  /** Lets each of {@code ids} be in any of the states that one of them can be in. */
  void confuse(List<Integer> ids) {
    ids.stream()
        .flatMap(id -> statuses.get(id).stream())
        .reduce((known, possible) -> known.or(possible, Map.of(), Map.of()))
        .ifPresent(any -> ids.forEach(id -> set(id, any)));
  }

  void rename(int id, int name) {
    statuses.get(id).ifPresent(possible -> set(name, possible));
    statuses = statuses.without(id);
  }

  public void remove(int id) {
    statuses = statuses.without(id);
  }

  public Map<Flag, Boolean> assumptions() {
    return assumptions.view();
  }

  /** Returns the value that {@code flag} is assumed to have on this path. */
  public Optional<Boolean> assumed(Flag flag) {
    return assumptions.get(flag);
  }

  /**
   * Says that {@code flag} has this value from here on: what is possible only with the other one is
   * excluded.
   */
  public void assume(Flag flag, boolean value) {
    assumptions.put(flag, value);
    exclude(flag, !value);
  }

  /** Excludes what is possible only when {@code flag} has this value. */
  public void exclude(Flag flag, boolean value) {
    statuses = statuses.replaceAll(TypestateTags.FLAGGED, possible -> possible.when(flag, !value));
  }

  /** Says that {@code flag} may become another one at any time, for example on another thread. */
  public void doubt(Flag flag) {
    assumptions.remove(flag);
    copies = copies.without(flag::equals);
  }

  void forget(Flag flag) {
    assumptions.removeKeysIf(assumed -> assumed.dependsOn(flag));
    copies = copies.without(each -> each.dependsOn(flag));
    statuses = statuses.replaceAll(TypestateTags.FLAGGED, possible -> possible.without(flag));
  }

  /** Says that some flags may have changed. */
  public void forgetIf(Predicate<Flag> changed) {
    assumptions.removeKeysIf(changed);
    copies = copies.without(changed);
    statuses =
        statuses.replaceAll(TypestateTags.FLAGGED, possible -> possible.withoutFlags(changed));
  }

  void forgetCallsAfter(int activation) {
    assumptions.removeKeysIf(flag -> flag.isOfCallAfter(activation));
    copies = copies.without(flag -> flag.isOfCallAfter(activation));
    statuses =
        statuses.replaceAll(
            TypestateTags.FLAGGED, possible -> possible.withoutCallsAfter(activation));
  }

  /**
   * Says that what depended on {@code from} now depends on {@code to}.
   *
   * @param negated whether {@code to} is true when {@code from} is false
   */
  public void moveFlag(Flag from, Flag to, boolean negated) {
    statuses =
        statuses.replaceAll(
            TypestateTags.FLAGGED, possible -> possible.without(to).renamed(from, to, negated));
  }

  /**
   * Says that what depends on {@code from} depends on {@code to} as well.
   *
   * @param negated whether {@code to} is true when {@code from} is false
   */
  public void copyFlag(Flag from, Flag to, boolean negated) {
    statuses =
        statuses.replaceAll(TypestateTags.FLAGGED, possible -> possible.copied(from, to, negated));
  }

  /** Says that a test of {@code variable} is one of another flag, until either changes. */
  public void noteCopy(Flag variable, Flag.Copy copy) {
    copies = copies.with(variable, copy);
    assumed(copy.of()).ifPresent(value -> assumptions.put(variable, value != copy.negated()));
  }

  /** Returns the flag whose value {@code variable} still holds. */
  public Optional<Flag.Copy> copyIn(Flag variable) {
    return Optional.ofNullable(copies.byVariable().get(variable));
  }

  /** Returns a flag, and its value, that tells {@code some} states of an object from all others. */
  public Optional<Map.Entry<Flag, Boolean>> telling(int id, Predicate<Typestate> some) {
    return statuses.get(id).stream()
        .flatMap(possible -> possible.telling(some).entrySet().stream())
        .findFirst();
  }

  /** Returns whether no path has changed what objects can be in. */
  @SuppressWarnings("ReferenceEquality") // the tables share what no path has changed
  boolean areSameAs(ProtocolStates other) {
    return statuses == other.statuses;
  }

  /** Adds what is possible on another path, which {@code flags} tell from this one. */
  void add(ProtocolStates other, DistinguishingPredicates flags) {
    statuses =
        statuses.join(
            other.statuses,
            (known, possible) ->
                known.equals(possible)
                    ? known.withWitnessesOf(possible)
                    : known.or(possible, flags.here(), flags.there()));
    way = way.commonWith(other.way);
    copies = copies.commonWith(other.copies);
  }

  /**
   * Keeps what both paths assume. What one of them assumes the other one may know otherwise.
   *
   * @param here returns the value of a flag on this path
   * @param there returns the value of a flag on the other one
   */
  void keepCommonAssumptions(
      ProtocolStates other,
      Function<Flag, Optional<Boolean>> here,
      Function<Flag, Optional<Boolean>> there) {
    if (assumptions.isUnchangedFrom(other.assumptions)
        || assumptions().equals(other.assumptions())) {
      return;
    }
    Set<Flag> assumed = new LinkedHashSet<>(assumptions().keySet());
    assumed.addAll(other.assumptions().keySet());
    Map<Flag, Boolean> common = new LinkedHashMap<>();
    for (Flag flag : assumed) {
      Optional<Boolean> value = here.apply(flag);
      if (value.isPresent() && value.equals(there.apply(flag))) {
        common.put(flag, value.get());
      }
    }
    assumptions = SharedMap.of(common);
  }
}
