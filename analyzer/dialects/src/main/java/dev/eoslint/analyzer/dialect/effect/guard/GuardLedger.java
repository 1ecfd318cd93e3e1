package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.origin.CallerValues;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which checks really stop a retry. A lookup does so only if the successful path changes
 * its answer. That write may follow the effect, so verdicts are suppliers, to be called once all
 * code has run.
 */
public final class GuardLedger {

  /**
   * A write, the branches that lead to it, whether it is outside of catch blocks, and its database
   * transaction.
   */
  private record Entry(
      Write write, List<Guard> guards, boolean followsSuccess, Optional<UnitOfWork> unit) {
    /** What only a failure writes, as when it retires a device, leaves no mark after a success. */
    boolean runsWith(Frame effect) {
      return followsSuccess || effect.handlesException();
    }
  }

  /** An insert on this path that fails for a retry, and so stops all that follows. */
  private record Barrier(IdempotencyEvidence evidence) implements PathFact {}

  /**
   * An insert that fails for a retry and rolls its unit of work back, with the branches around it.
   */
  private record Rollback(IdempotencyEvidence evidence, List<Site> branches) {

    /**
     * Returns the evidence for a write of that unit. It is no grounds where the insert may not run.
     */
    IdempotencyEvidence of(Site write, Frame frame) {
      return OptionalBranches.around(write, frame).containsAll(branches)
          ? evidence
          : evidence.withoutGrounds();
    }
  }

  private final Map<Check, Set<Entry>> writesAfter = new HashMap<>();

  /** The lookups whose store is written after them, whether or not that changes their answer. */
  private final Set<Check> followedByWrite = new HashSet<>();

  private final Set<Optional<String>> changedInPlace = new HashSet<>();
  private final Map<Place, Frame> frames = new HashMap<>();

  private final Set<Store> commanded = new HashSet<>();

  /** The checks of which no argument is seen to come from the record. */
  private final Set<Place> untraced = new HashSet<>();

  /** The queries whose results hold a collection that the code changes, directly or in a copy. */
  private final Set<Site> changedAnswers = new HashSet<>();

  /**
   * The queries by status of which the code may change only some rows, so that a retry finds the
   * rest.
   */
  private final Set<Site> partlyChanged = new HashSet<>();

  /** The columns that some path calculates from their old value. */
  private final Set<Check> amounts = new HashSet<>();

  /** The lookups that are given a collection of keys, whose result the code searches for each. */
  private final Set<Site> byManyKeys = new HashSet<>();

  /** The writes whose key is not seen to come from the record. */
  private final Set<Place> untracedKeys = new HashSet<>();

  private final Releases releases = new Releases();
  private final SkippedMarks skippedMarks = new SkippedMarks();

  /** The guards that some write or effect is behind, by the place of their checks. */
  private final Map<Place, Set<Guard>> taken = new HashMap<>();

  private final Map<UnitOfWork, Rollback> rolledBackBy = new HashMap<>();

  /** Records a write, which {@code call} names for messages. */
  public void add(Write write, String call, Invocation invocation) {
    State state = invocation.state();
    if (write.kind() == Write.Kind.UNIQUE_ROW) {
      rejectsRetry(write, call, invocation);
    }
    Entry entry =
        new Entry(
            write,
            Checks.guardsOf(invocation),
            !invocation.frame().handlesException(),
            UnitOfWork.around(invocation.frame()));

    take(entry.guards);
    for (Check check : Checks.made(state)) {
      if (write.store().mayBe(check.store())) {
        followedByWrite.add(check);
      }
      if (write.affects(check)) {
        writesAfter.computeIfAbsent(check, key -> new LinkedHashSet<>()).add(entry);
        skippedMarks.addMark(check, invocation);
        if (write.kind() == Write.Kind.DELETE) {
          releases.addDelete(check, invocation);
        }
      }
    }
  }

  /** Returns whether a retry is stopped before {@code call}, to be asked once all code has run. */
  public BooleanSupplier isGuarded(Invocation call) {
    List<Guard> guards = Checks.guardsOf(call);
    Frame frame = call.frame();
    boolean rejected = hasBarrier(call.state());
    return () ->
        rejected
            || guards.stream()
                .anyMatch(guard ->
                    evidence(guard, frame).filter(IdempotencyEvidence::accepted).isPresent());
  }

  void addUntracedKey(Invocation write) {
    untracedKeys.add(Place.of(write.site(), write.frame()));
  }

  /** Records a put. If its key is random, no earlier lookup is seen to find it in a retry. */
  public void addPut(Store store, List<AbstractValue> keys, Invocation put) {
    if (keys.stream().anyMatch(key -> KeyValues.mayBeRandom(key.asValue()))) {
      Checks.made(put.state()).stream()
          .filter(check -> check.kind() == Check.Kind.LOOKUP && store.is(check.store()))
          .forEach(check -> untraced.add(placeOf(check)));
    }
  }

  /** Returns whether a retry may give this write another key, once all code has run. */
  public boolean hasUntracedKey(Site write, List<CallStep> path) {
    return untracedKeys.contains(new Place(write, path));
  }

  /** Records that the code changes an amount in a row, which marks no record as processed. */
  public void addChangeOfAmount(Check column) {
    amounts.add(column);
  }

  /** Returns whether {@code read} is of a column that the code increments or decrements. */
  public boolean isChangedAmount(Check read) {
    return amounts.contains(read);
  }

  /** Records that the code adds to or removes from a collection in a loaded entity. */
  public void addChangeInPlace(Check collection) {
    changedInPlace.add(collection.column());
  }

  void addCheck(Check check, Invocation call) {
    frames.putIfAbsent(placeOf(check), call.frame());
    releases.addCheck(check, call);
    if (call.arguments().stream()
            .anyMatch(keys -> !call.state().objects(keys, HeapObject.Sequence.class).isEmpty())
        && call.type().flatMap(JavaType::symbol).isPresent()) {
      byManyKeys.add(check.site());
    }
    if ((check.kind() == Check.Kind.STATE_LOOKUP || !call.arguments().isEmpty())
        && !ValueOrigins.ofAll(call.arguments(), call.state()).parts().contains(Origin.RECORD)
        && !(call.arguments().size() == 1
            && check.kind() == Check.Kind.LOOKUP
            && new CallerValues(call.frame()).areKeyOf(call.site()))) {
      untraced.add(placeOf(check));
    } else if (call.arguments().stream().anyMatch(key -> KeyValues.mayBeRandom(key.asValue()))) {
      untraced.add(placeOf(check));
    }
  }

  /** Records the parameters of a query that takes no arguments, of which one must be its key. */
  void addParameters(List<AbstractValue> parameters, Invocation query) {
    if (!parameters.isEmpty()
        && !ValueOrigins.ofAll(parameters, query.state()).parts().contains(Origin.RECORD)) {
      untraced.add(Place.of(query.site(), query.frame()));
    }
  }

  /** Records that the code changes a collection in what {@code query} has found. */
  public void addChangedCollection(Check query) {
    changedAnswers.add(query.site());
  }

  /** Returns whether some path changes a collection in what {@code query} has found. */
  public boolean hasChangedCollectionIn(Check query) {
    return changedAnswers.contains(query.site());
  }

  /** Records that a retry may find the next rows of {@code query}. */
  void addPartlyChanged(Check query) {
    partlyChanged.add(query.site());
  }

  /** Records a command to a collaborator without source, which only its own lookups can see. */
  public void addCommand(Store collaborator) {
    commanded.add(collaborator);
  }

  private void rejectsRetry(Write write, String call, Invocation insert) {
    Store store = write.store();
    if (DuplicateKeys.areTaken(insert)) {
      DuplicateKeys.branch(Check.of(Check.Kind.CLAIM, call, store, insert), insert);
      return;
    } else if (Checks.guardsOf(insert).stream()
        .anyMatch(guard ->
            write.reverses(guard)
                || (guard.found().isEmpty()
                    && guard.check().column().isEmpty()
                    && store.is(guard.check().store())))) {
      // A retry skips the insert, so the constraint is never violated.
      return;
    }
    IdempotencyEvidence evidence =
        new IdempotencyEvidence(
                insert.site(),
                "'%s' rejects a duplicate".formatted(call),
                true,
                store.domain(),
                IdempotencyEvidence.Kind.REJECTING_INSERT)
            .giving(PassGrounds.OfCall.UNIQUE_KEY);
    insert.state().addFact(new Barrier(evidence));
    if (store.isRelational()) {
      UnitOfWork.around(insert.frame())
          .ifPresent(unit ->
              rolledBackBy.putIfAbsent(
                  unit,
                  new Rollback(evidence, OptionalBranches.around(insert.site(), insert.frame()))));
    }
  }

  /** Returns whether any insert on this path fails for a retry. */
  private static boolean hasBarrier(State state) {
    return !state.allStatuses(Barrier.class).isEmpty();
  }

  /** Returns whether an insert into {@code domain} on this path fails for a retry. */
  public static boolean hasBarrier(FailureDomain domain, State state) {
    return state.allStatuses(Barrier.class).stream()
        .anyMatch(barrier -> barrier.evidence.domain().equals(Optional.of(domain)));
  }

  /** Returns what keeps a retry from repeating {@code effect}, and what only seems to. */
  public Supplier<List<IdempotencyEvidence>> evidence(FailureDomain domain, Invocation effect) {
    List<Guard> guards = Checks.guardsOf(effect);
    take(guards);
    List<IdempotencyEvidence> barriers =
        effect.state().allStatuses(Barrier.class).stream().map(Barrier::evidence).toList();
    Optional<UnitOfWork> unit =
        domain == FailureDomain.RELATIONAL_DATABASE
            ? UnitOfWork.around(effect.frame())
            : Optional.empty();
    Site site = effect.site();
    Frame frame = effect.frame();
    // The evidence is asked for many times, and this part of it walks the code of all callers.
    Map<Check, Boolean> known = new HashMap<>();
    Predicate<Check> optional =
        check -> known.computeIfAbsent(check, it -> canSkip(it, guards, site, frame));
    Predicate<Check> unmarked = skippedMarks.at(effect);
    return () -> {
      Set<IdempotencyEvidence> evidence = new LinkedHashSet<>(barriers);
      unit.map(rolledBackBy::get)
          .map(rollback -> rollback.of(site, frame))
          .ifPresent(evidence::add);
      guards.forEach(guard ->
          evidence(guard, frame)
              .map(found -> covering(found, guard, optional, unmarked))
              .map(found ->
                  commitsLater(guard.check(), domain, frame) ? found.withoutGrounds() : found)
              .ifPresent(evidence::add));
      return List.copyOf(evidence);
    };
  }

  /**
   * Returns whether all marks of a check are part of the database transaction in which an effect on
   * another system runs. A crash then rolls them back, although they were written first.
   */
  private boolean commitsLater(Check check, FailureDomain domain, Frame effect) {
    Optional<UnitOfWork> unit = UnitOfWork.around(effect);
    return domain != FailureDomain.RELATIONAL_DATABASE
        && unit.isPresent()
        && check.store().domain().equals(Optional.of(FailureDomain.RELATIONAL_DATABASE))
        && writesAfter(check).stream().allMatch(mark -> mark.unit.equals(unit));
  }

  /**
   * Returns whether a branch asks if enough is left of an amount, which it may be in a retry too.
   */
  private boolean testsAmount(Guard guard) {
    return guard.check().kind() == Check.Kind.LOOKUP && isChangedAmount(guard.check());
  }

  private Optional<IdempotencyEvidence> evidence(Guard guard, Frame effect) {
    Check check = guard.check();
    if (check.kind() == Check.Kind.UNSEEN_LOOKUP) {
      return Optional.of(
              new IdempotencyEvidence(
                  check.site(),
                  "'%s' checks for a duplicate".formatted(check.call()),
                  true,
                  IdempotencyEvidence.Kind.DUPLICATE_CHECK))
          .filter(any -> !guard.found().orElse(true) && commanded.contains(check.store()));
    }
    boolean holds = !testsAmount(guard) && stopsRetry(guard, write -> write.runsWith(effect));
    if (!holds && (guard.found().orElse(true) || check.column().isPresent())) {
      return Optional.empty();
    }
    String description =
        "'"
            + check.call()
            + (holds
                ? "' checks for a duplicate"
                : followedByWrite.contains(check)
                    ? "' gives the same answer after a successful attempt"
                    : "' reads a store that the processing never writes");
    return Optional.of(
        new IdempotencyEvidence(
            check.site(),
            description,
            holds,
            check.store().domain(),
            holds ? IdempotencyEvidence.Kind.DUPLICATE_CHECK : IdempotencyEvidence.Kind.OTHER));
  }

  /**
   * Rejects a check whose mark is gone in a retry, or that only some of the records pass on their
   * way to an effect.
   */
  private IdempotencyEvidence covering(
      IdempotencyEvidence found,
      Guard guard,
      Predicate<Check> optional,
      Predicate<Check> unmarked) {
    Check check = guard.check();
    if (!found.accepted()) {
      return found;
    } else if (releases.isLock(check)) {
      return new IdempotencyEvidence(
          check.site(),
          "'%s' only takes a lock, which is free again in a retry".formatted(check.call()),
          false);
    } else if (unmarked.test(check)) {
      return rejected(
          found,
          "'%s' checks for a mark that the failure has kept from being written"
              .formatted(check.call()));
    } else if (releases.isUndoneByAbort(check)) {
      return rejected(
          found, "'%s' checks for a mark that a rollback callback removes".formatted(check.call()));
    }
    return optional.test(check)
        ? rejected(found, "'%s' checks for a duplicate on one branch only".formatted(check.call()))
        : isProven(check)
                && (guard.asksForMark() || byManyKeys.contains(check.site()))
                && !guard.missesState()
            ? found.giving(PassGrounds.OfCall.DUPLICATE_CHECK)
            : found;
  }

  /**
   * Returns whether a check that seems to stop a retry is seen to. A store that is only named like
   * an inbox shows nothing, and a claim that the successful path deletes again may be a lock.
   */
  private boolean isProven(Check check) {
    if (isUntraced(check) || partlyChanged.contains(check.site())) {
      return false;
    } else if (check.store().domain().isEmpty()) {
      return check.kind() == Check.Kind.CLAIM;
    }
    return switch (check.kind()) {
      case CLAIM ->
          writesAfter(check).stream()
              .noneMatch(entry -> entry.followsSuccess && entry.write.kind() == Write.Kind.DELETE);
      case LOOKUP, STATE_LOOKUP ->
          writesAfter(check).stream()
                  .filter(entry -> !createsRowOf(check, entry))
                  .map(entry -> entry.write.kind() == Write.Kind.DELETE)
                  .distinct()
                  .count()
              == 1;
      case UNTRACKED -> true;
      case UNSEEN_LOOKUP -> false;
    };
  }

  /**
   * Returns whether a write only inserts a row that the query of a tested field has missed, as
   * get-or-create does.
   */
  private static boolean createsRowOf(Check field, Entry entry) {
    return field.column().isPresent()
        && entry.write.column().isEmpty()
        && entry.guards.stream()
            .anyMatch(guard ->
                guard.check().column().isEmpty()
                    && guard.check().site().equals(field.site())
                    && !guard.found().orElse(true));
  }

  private boolean isUntraced(Check check) {
    return switch (check.kind()) {
      case LOOKUP, STATE_LOOKUP -> untraced.contains(placeOf(check));
      case CLAIM -> untracedKeys.contains(placeOf(check));
      case UNSEEN_LOOKUP, UNTRACKED -> false;
    };
  }

  /**
   * Returns whether the processing uses up what a query has found, as with a list of free rows, so
   * that a retry finds others.
   */
  public boolean findsOthersInRetry(Check query) {
    return query.kind() == Check.Kind.STATE_LOOKUP
        && (isUntraced(query) || partlyChanged.contains(query.site()))
        && !writesAfter(query).isEmpty();
  }

  /** Returns the frame of a lookup, if a later write can change its answer. */
  Optional<Frame> frameOfChanged(Check lookup) {
    return Optional.ofNullable(frames.get(placeOf(lookup)))
        .filter(_ -> !writesAfter(lookup).isEmpty());
  }

  private boolean canSkip(Check check, List<Guard> guards, Site effect, Frame atEffect) {
    boolean requiresRow =
        guards.stream()
            .anyMatch(guard -> guard.check().readsSameRowAs(check) && guard.requiresRow());
    Frame atCheck = frames.get(placeOf(check));
    return atCheck != null
        && OptionalBranches.canSkip(check.site(), requiresRow, atCheck, effect, atEffect);
  }

  private static IdempotencyEvidence rejected(IdempotencyEvidence check, String flaw) {
    return new IdempotencyEvidence(check.site(), flaw, false, check.domain(), check.kind());
  }

  private boolean stopsRetry(Guard guard, Predicate<Entry> counts) {
    Check check = guard.check();
    List<Entry> marks = writesAfter(check).stream().filter(counts).toList();
    if (check.kind() == Check.Kind.CLAIM || check.kind() == Check.Kind.UNTRACKED) {
      // A collection in an entity, such as a list of preferences, is only a mark if the processing
      // changes it.
      return check.column().isEmpty()
          || changedInPlace.contains(check.column())
          || !marks.isEmpty();
    } else if (guard.requiresRow()) {
      return marks.stream()
          .anyMatch(
              entry -> entry.write.kind() == Write.Kind.DELETE && entry.guards.contains(guard));
    }
    return !marks.isEmpty();
  }

  private void take(List<Guard> guards) {
    for (Guard guard : guards) {
      taken.computeIfAbsent(placeOf(guard.check()), first -> new HashSet<>()).add(guard);
    }
  }

  private Set<Guard> takenOnRowOf(Check check) {
    return taken.getOrDefault(placeOf(check), Set.of());
  }

  private static Place placeOf(Check check) {
    return new Place(check.site(), check.path());
  }

  private Set<Entry> writesAfter(Check check) {
    return writesAfter.getOrDefault(check, Set.of());
  }

  /**
   * The model checker runs no rollback callback, so it must not take such a mark for one that
   * stays.
   */
  boolean isUndoneByAbort(Check check) {
    return releases.isUndoneByAbort(check);
  }

  /** Returns whether a branch on what {@code check} has read stops a retry. */
  boolean guards(Check check) {
    if (check.kind() == Check.Kind.STATE_LOOKUP) {
      // Unless its writes are seen to leave the condition alone, a saved row may have any state.
      return writesAfter(check).stream().anyMatch(Entry::followsSuccess)
          || !followedByWrite.contains(check);
    }
    Set<Guard> tests = takenOnRowOf(check);
    return tests.isEmpty()
        ? stopsRetry(new Guard(check, check.site(), true, Optional.empty()), Entry::followsSuccess)
        : tests.stream().anyMatch(test -> stopsRetry(test, Entry::followsSuccess));
  }

  /**
   * Returns the fields whose assignment changes what a lookup finds; none if other writes do too.
   */
  Set<String> marksOf(Check check) {
    List<Check> reads =
        check.kind() == Check.Kind.STATE_LOOKUP
            ? List.of(check)
            : takenOnRowOf(check).stream().map(Guard::check).distinct().toList();
    List<Optional<String>> fields =
        reads.stream()
            .flatMap(read -> writesAfter(read).stream())
            .map(entry -> entry.write.column())
            .toList();
    return reads.stream().noneMatch(read -> read.kind() == Check.Kind.UNTRACKED)
            && fields.stream().allMatch(Optional::isPresent)
        ? fields.stream().flatMap(Optional::stream).collect(Collectors.toSet())
        : Set.of();
  }
}
