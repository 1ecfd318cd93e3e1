package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.checker.program.Step.Check;
import dev.eoslint.analyzer.checker.program.Step.Write;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What dialects know of single calls of one execution, beyond the steps of its trace. */
public final class CallMeanings {
  private final Map<Place, Supplier<Optional<Check>>> checks = new HashMap<>();
  private final Map<Place, Supplier<Write>> writes = new HashMap<>();
  private final Map<Place, List<AbstractValue>> keys = new HashMap<>();
  private final Map<Place, String> databases = new HashMap<>();
  private final Map<String, DatabaseBeans> beans = new LinkedHashMap<>();
  private final Set<Place> rollbackOnly = new LinkedHashSet<>();
  private final Set<Place> undeclaredKeys = new LinkedHashSet<>();
  private final Set<Place> untracedKeys = new LinkedHashSet<>();
  private final Map<Place, Supplier<Optional<String>>> guardDoubts = new LinkedHashMap<>();
  private final Map<Place, Supplier<List<IdempotencyEvidence>>> unreadLookups = new HashMap<>();
  private final Map<Site, Set<String>> equated = new HashMap<>();
  private final Set<Site> partlyChanged = new LinkedHashSet<>();
  private final Map<Place, UncheckedInsert> uncheckedInserts = new HashMap<>();
  private final Map<Place, Rejection> rejections = new HashMap<>();
  private final Set<Site> lostIds = new HashSet<>();
  private final Set<Place> unplaced = new HashSet<>();
  private final Set<Site> managed = new HashSet<>();
  private final Set<Place> lazy = new HashSet<>();
  private final Set<Site> dropped = new HashSet<>();
  private final Set<Site> returnedSends = new HashSet<>();
  private final Set<Integer> returnedSources = new HashSet<>();
  private final Map<Place, Supplier<Optional<UnsavedChange>>> unsaved = new LinkedHashMap<>();
  private final Map<Place, EntityEdit> edits = new LinkedHashMap<>();
  private final Map<Place, EntitySave> saves = new LinkedHashMap<>();
  private final Recording recording;

  /** A call in one calling context. */
  public record Place(Site site, List<CallStep> path) {
    /** What happens inside an entity is placed at the call that enters it. */
    public static Place of(Site site, Frame frame) {
      return new Place(
          site, frame.path().stream().takeWhile(call -> !call.site().equals(site)).toList());
    }
  }

  /**
   * A change of an entity that is neither in the transaction of its query nor saved.
   *
   * @param certain whether it changes an amount, and no unseen code gets the entity
   */
  public record UnsavedChange(Place place, Site query, boolean certain) {}

  /** An assignment to a JPA entity that {@code query} has loaded. */
  public record EntityEdit(Occurrence at, TypeSymbol entity, Place query) {}

  /**
   * A call that saves an entity.
   *
   * @param entity empty if its class is not known
   */
  public record EntitySave(Occurrence at, Optional<TypeSymbol> entity) {}

  /**
   * An insert that a unique key rejects if a retry gets to it.
   *
   * @param marksEvent whether its key is there to reject a known event
   * @param afterLookup whether the code has read its table, and so may avoid it
   */
  public record UncheckedInsert(Rejection rejection, boolean marksEvent, boolean afterLookup) {}

  CallMeanings(Recording recording) {
    this.recording = recording;
  }

  /** Says that a call takes effect now, which is at a subscription if it has already returned. */
  public void happens(Site site, Frame frame) {
    if (!recording.isInProgress(site)) {
      lazy.add(Place.of(site, frame));
    }
  }

  public boolean isLazy(Place place) {
    return lazy.contains(place);
  }

  /** Says what the result of a call tells, which is only known once all code has run. */
  public void checks(Place place, Supplier<Optional<Check>> check) {
    checks.putIfAbsent(place, check);
  }

  /** Says how a call changes a store, whose name is only known once all code has run. */
  public void writes(Place place, Supplier<Write> write) {
    writes.putIfAbsent(place, write);
  }

  /** Says that {@code insert} is taken to have a unique key that no schema in the sources shows. */
  public void assumesKey(Place insert) {
    undeclaredKeys.add(insert);
  }

  /** Says that the key of {@code insert} has a value of unknown origin. */
  public void doubtsKey(Place insert) {
    untracedKeys.add(insert);
  }

  /** Says why a check or a key may not stop a retry, if there is a reason once all code has run. */
  public void doubtsGuard(Place guard, Supplier<Optional<String>> reason) {
    guardDoubts.put(guard, reason);
  }

  /** Returns why the check or key at this place may not stop a retry, without a final period. */
  public Optional<String> doubtOfGuard(Site guard) {
    return guardDoubts.entrySet().stream()
        .filter(each -> each.getKey().site().equals(guard))
        .flatMap(each -> each.getValue().get().stream())
        .findFirst();
  }

  /** Says which lookups may guard an effect in a way that the model checker cannot simulate. */
  public void followsUnreadLookups(Place effect, Supplier<List<IdempotencyEvidence>> lookups) {
    unreadLookups.put(effect, lookups);
  }

  /** Returns what {@link #followsUnreadLookups} has been told, once all code has run. */
  public List<IdempotencyEvidence> unreadLookupsBefore(Place effect) {
    return unreadLookups.getOrDefault(effect, List::of).get();
  }

  /** Says that a column which {@code query} has read is tested for a value of the record. */
  public void equates(Site query, String column) {
    equated.computeIfAbsent(query, _ -> new HashSet<>()).add(column);
  }

  /** Returns the columns that {@link #equates} has been told for a query. */
  public Set<String> equatedColumnsOf(Site query) {
    return Set.copyOf(equated.getOrDefault(query, Set.of()));
  }

  /** Says that a retry may find the next rows of the query at this place. */
  public void leavesRowsOf(Site query) {
    partlyChanged.add(query);
  }

  /** Returns whether a retry may find the next rows of the query at this place. */
  public boolean hasRowsLeft(Site query) {
    return partlyChanged.contains(query);
  }

  /** Says that {@code save} gives an id to a new entity whose ids are generated. */
  public void losesId(Place save) {
    lostIds.add(save.site());
  }

  public boolean hasLostId(Site save) {
    return lostIds.contains(save);
  }

  public void rejects(Place insert, Rejection how) {
    rejections.put(insert, how);
  }

  /** Returns how the client at {@code insert} rejects a duplicate key, if that is known. */
  public Optional<Rejection> rejectionAt(Place insert) {
    return Optional.ofNullable(rejections.get(insert));
  }

  public void insertsUnchecked(Place place, UncheckedInsert insert) {
    uncheckedInserts.put(place, insert);
  }

  public Optional<UncheckedInsert> uncheckedInsertAt(Place place) {
    return Optional.ofNullable(uncheckedInserts.get(place));
  }

  public Stream<Place> insertsWithUntracedKey() {
    return untracedKeys.stream();
  }

  public Stream<Place> insertsWithAssumedKey() {
    return undeclaredKeys.stream();
  }

  /** Says that the beans do not show to which of several databases a call goes. */
  public void mayGoToAnyDatabase(Place place) {
    unplaced.add(place);
  }

  public boolean hasUnknownDatabase(Place place) {
    return unplaced.contains(place);
  }

  /** Notes the values by which a statement finds its rows, at its first visit. */
  public void findsRowsBy(Place place, List<AbstractValue> values) {
    keys.putIfAbsent(place, values);
  }

  /** Returns those values; empty for a call without a statement. */
  public Optional<List<AbstractValue>> keysAt(Place place) {
    return Optional.ofNullable(keys.get(place));
  }

  public Optional<Check> checkAt(Place place) {
    return Optional.ofNullable(checks.get(place)).flatMap(Supplier::get);
  }

  public Optional<Write> writeAt(Place place) {
    return Optional.ofNullable(writes.get(place)).map(Supplier::get);
  }

  /** Returns the calls that check or write a store. */
  public Stream<Place> accesses() {
    return Stream.concat(checks.keySet().stream(), writes.keySet().stream());
  }

  /** Says that a change may never be saved, which is only known once all code has run. */
  public void changesDetached(Place place, Supplier<Optional<UnsavedChange>> change) {
    unsaved.putIfAbsent(place, change);
  }

  public List<UnsavedChange> unsavedChanges() {
    return unsaved.values().stream().flatMap(change -> change.get().stream()).toList();
  }

  public void edits(EntityEdit edit) {
    edits.putIfAbsent(edit.at().place(), edit);
  }

  public List<EntityEdit> entityEdits() {
    return List.copyOf(edits.values());
  }

  public void saves(EntitySave save) {
    saves.putIfAbsent(save.at().place(), save);
  }

  public List<EntitySave> entitySaves() {
    return List.copyOf(saves.values());
  }

  /** Says that a failure of {@code write} keeps its transaction from committing. */
  public void marksRollbackOnly(Place write) {
    rollbackOnly.add(write);
  }

  public boolean marksRollbackOnlyAt(Place place) {
    return rollbackOnly.contains(place);
  }

  /** Says which of several relational databases a call goes to. */
  public void goesTo(Place place, String database) {
    databases.put(place, database);
  }

  /** Says which beans each of several relational databases has. */
  public void hasDatabases(Map<String, DatabaseBeans> all) {
    beans.putAll(all);
  }

  /** Returns the beans of each database; none if the application is seen to have only one. */
  public Map<String, DatabaseBeans> databases() {
    return Collections.unmodifiableMap(beans);
  }

  /** Returns the database of a call; empty if there is only one, or it is not known. */
  public String databaseAt(Place place) {
    return databases.getOrDefault(place, "");
  }

  /**
   * Returns the same for a write. A setter calls no database, so its change goes where all calls on
   * the entity's table go.
   */
  public String databaseOfWriteAt(Place place) {
    Optional<String> table = writeAt(place).filter(Write::bySetter).map(Write::store);
    if (table.isEmpty() || databases.isEmpty()) {
      return databaseAt(place);
    }
    List<String> ofTable =
        accesses()
            .filter(other ->
                checkAt(other).map(Check::store).equals(table)
                    || writeAt(other).map(Write::store).equals(table))
            .map(this::databaseAt)
            .filter(database -> !database.isEmpty())
            .distinct()
            .toList();
    return ofTable.size() == 1 ? ofTable.get(0) : "";
  }

  /** Says that the framework holds the input's offset back until {@code send} has succeeded. */
  public void manages(Site send) {
    managed.add(send);
  }

  public boolean isManaged(Site send) {
    return managed.contains(send);
  }

  /** Says that the result of a call is not used. */
  public void drops(Site call) {
    dropped.add(call);
  }

  public boolean isDropped(Site call) {
    return dropped.contains(call);
  }

  /** Notes the futures that the entry point returns or gives to unseen code. */
  public void handsOut(Set<Site> sends, Set<Integer> sources) {
    returnedSends.addAll(sends);
    returnedSources.addAll(sources);
  }

  public boolean isHandedOut(TracedStep send) {
    return returnedSends.contains(send.site()) || returnedSources.contains(send.id());
  }
}
