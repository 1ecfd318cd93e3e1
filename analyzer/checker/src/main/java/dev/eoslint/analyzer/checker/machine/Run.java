package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of simulating a pipeline's process once, from its start to its end: the events in
 * order, the durable states at which a crash can be tried, the branches taken, and the faults that
 * could be or were injected.
 */
public final class Run {
  final Map<List<Object>, Long> operands = new HashMap<>();
  final Map<Integer, Data> results = new HashMap<>();
  final Map<Integer, Data> replies = new HashMap<>();

  final List<RunEvent> events = new ArrayList<>();
  final List<Snapshot> snapshots = new ArrayList<>();
  final Map<Long, Choice> choices = new LinkedHashMap<>();
  final Set<Long> askedInHandlers = new HashSet<>();
  final Set<Long> askedWhenSteady = new HashSet<>();
  final Set<Long> askedOfStaleData = new HashSet<>();
  final Set<Question> untriedThrows = new HashSet<>();
  final List<Sighting> sightings = new ArrayList<>();
  final List<Visit> visits = new ArrayList<>();
  final List<Output> outputs = new ArrayList<>();
  final Set<Ingredient> storedTypes = new HashSet<>();
  private final Map<FaultClass, List<Fault>> members = new HashMap<>();
  private final Map<Fault, List<Fault>> classes = new HashMap<>();
  final Set<Fault> possible = new LinkedHashSet<>();
  final Set<Fault> struck = new LinkedHashSet<>();
  final Set<Step> reached = new LinkedHashSet<>();
  final Map<Site, Doubt> doubts = new TreeMap<>();
  final Map<String, Insert> inserts = new TreeMap<>();
  final Set<Durable.Key> rowsRead = new HashSet<>();
  final Set<String> storesOfChangedEntities = new HashSet<>();
  final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  @Nullable Site keptFailure;
  @Nullable Site failedRound;
  @Nullable CheckedCommit checkedCommit;
  End end = End.RETURNED;
  int passed;
  long sleptMillis;
  int work;
  long fieldsWalked;
  private final BranchChoices route;

  Run(BranchChoices route) {
    this.route = route;
  }

  /** A condition, and whether it tests data that the processing of its record may have changed. */
  record Question(long symbol, boolean stale) {

    static Question of(Data condition) {
      return new Question(condition.symbol(), condition.is(Data.STALE | Data.CHANGED));
    }
  }

  /**
   * A call that has met what {@code write} has stored for its record.
   *
   * @param events the number of events before it
   */
  public record Sighting(Step call, Site write, int events) {}

  /** The durable state after the first {@code events} events, where a crash can strike. */
  public record Snapshot(int events, Durable state) {}

  /**
   * A write that adds a row to a store that the code has checked.
   *
   * @param ofNewRow whether it happens where the check has not found one
   */
  public record Insert(Site site, boolean ofNewRow) {
    public Insert or(Insert other) {
      return ofNewRow || !other.ofNewRow ? this : other;
    }
  }

  /** How a run ends. */
  public enum End {
    /** No record is left. */
    IDLE,
    RETURNED,
    THREW,
    /** A loop makes no progress. */
    STUCK,
    OUT_OF_BUDGET
  }

  /** Why a simulated run may differ from what the real code does. */
  public enum Doubt {
    UNKNOWN_OFFSETS,
    UNKNOWN_SEEK,
    /** A seek to the beginning skips nothing, but repeats records that the search does not have. */
    READS_ALL_AGAIN,
    /** The container commits a batch up to an index, and it is not known what that covers. */
    UNKNOWN_INDEX,
    UNKNOWN_CALL,
    /** A send has a callback whose code is not known. */
    UNKNOWN_CALLBACK,
    /** A handler throws in a branch that is not tried. */
    UNKNOWN_RETHROW,
    /** A loop with an unknown condition ends a round with a caught failure. */
    UNKNOWN_RETRY,
    UNKNOWN_TIMING,
    /** A punctuator ends the failure of work whose records are only known to a state store. */
    STORED_WORK_FAILS,
    /** The code only inserts a row if a check has found one in the same store. */
    INSERTS_WHAT_IT_FOUND,
    /** One idempotency key stands for several records. */
    KEY_OF_BATCH,
    /** A key is made from an offset, which each copy on a retry topic has anew. */
    KEY_OF_COPY,
    /** A relay goes on past a row that has failed, and a later row moves its position. */
    ROW_LEFT_BEFORE_POSITION,
    /** A refused lock or permit leaves out a part of a record's work, which may be optional. */
    PART_REFUSED,
    /** Of the sends of a loop over rows or the parts of a record, the code takes only the last. */
    LAST_SEND_ONLY,
    /** The producer rejects a call in its current state. */
    OUT_OF_ORDER;

    /** Returns whether the run is right in all that it shows, and only misses a harm. */
    public boolean onlyHidesHarm() {
      return this == KEY_OF_BATCH || this == KEY_OF_COPY || this == ROW_LEFT_BEFORE_POSITION;
    }
  }

  /** What a run has shown of the program. */
  public enum Trait {
    POLLS,
    ASSIGNS_ONE_PARTITION,
    COMMITS_WITHOUT_BEGIN,
    SEEKS_STORED_OFFSETS,
    ROLLS_BACK,
    /** The query of a relay starts at a position, which its rows move. */
    MOVES_POSITION,
    /** A call of the listener has left a flag, a count or data of a record in a field. */
    REMEMBERS,
    /**
     * A transition of a loaded entity has run, whose branches may differ only in what they store.
     */
    CHANGES_STATUS,
    /** A failure was retried under a policy that may exclude it. */
    GUESSES_RETRY,
    /** A send or write begins for a record that the code has already acknowledged. */
    WORKS_AFTER_ACKNOWLEDGMENT,
    LISTENER_THREW
  }

  /**
   * Returns where the code has put an exception into a field, from which other code may report it.
   */
  public Optional<Site> keptFailure() {
    return Optional.ofNullable(keptFailure);
  }

  /** Returns the handler after which a loop over rows has gone on to the next row. */
  public Optional<Site> failedRound() {
    return Optional.ofNullable(failedRound);
  }

  public List<RunEvent> events() {
    return events;
  }

  /** Returns the states in order; the last one is that at the end. */
  public List<Snapshot> snapshots() {
    return snapshots;
  }

  /** Returns what is durable at its end. */
  public Durable state() {
    return snapshots.get(snapshots.size() - 1).state();
  }

  /** Returns whether faults and redeliveries would meet the same as in {@code other}. */
  public boolean isLike(Run other) {
    return events.equals(other.events)
        && (!shows(Trait.CHANGES_STATUS) || snapshots.equals(other.snapshots));
  }

  public Collection<Choice> choices() {
    return choices.values();
  }

  /** Returns whether it has had to choose the outcome of the condition {@code symbol}. */
  public boolean asks(long symbol) {
    return choices.containsKey(symbol);
  }

  /** Returns whether each condition that it has asked goes the same way on {@code other}. */
  public boolean follows(BranchChoices other) {
    return agree(route.choices(), other.choices(), choices.keySet())
        && agree(route.steady(), other.steady(), askedWhenSteady);
  }

  private static boolean agree(Map<Long, Choice> one, Map<Long, Choice> other, Set<Long> asked) {
    return isKept(one, other, asked) && isKept(other, one, asked);
  }

  /** Walks the few choices of a route, and not the hundreds of conditions that a run asks. */
  private static boolean isKept(Map<Long, Choice> route, Map<Long, Choice> other, Set<Long> asked) {
    for (Map.Entry<Long, Choice> choice : route.entrySet()) {
      if (asked.contains(choice.getKey())
          && !choice.getValue().equals(other.get(choice.getKey()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the choices that {@code earlier} has not made for the same data. */
  public List<Choice> choicesBeyond(Run earlier) {
    return choices.values().stream()
        .filter(choice ->
            !earlier.asks(choice.symbol())
                || (askedOfStaleData.contains(choice.symbol())
                    && !earlier.askedOfStaleData.contains(choice.symbol())))
        .toList();
  }

  /**
   * Returns whether it has passed an untried condition that may throw, which {@code earlier} has
   * not met.
   */
  public boolean mayThrowWhereNot(Run earlier) {
    return !earlier.untriedThrows.containsAll(untriedThrows);
  }

  /**
   * Returns its calls of databases that were not rolled back. Only a run without faults has any.
   */
  public List<Visit> visits() {
    return visits;
  }

  public List<Sighting> sightings() {
    return sightings;
  }

  /** Returns its sends, whether or not they have committed. Only some scenarios keep them. */
  public List<Output> outputs() {
    return outputs;
  }

  /** Returns the classes of the objects that it has given to a store. */
  public Set<Ingredient> storedTypes() {
    return storedTypes;
  }

  public boolean asksInHandler(long symbol) {
    return askedInHandlers.contains(symbol);
  }

  /** Returns the faults that could have struck. */
  public Set<Fault> possibleFaults() {
    return possible;
  }

  /**
   * Returns the faults in the {@link FaultClass} of {@code fault}, in order; none if it has no
   * class.
   */
  public List<Fault> classOf(Fault fault) {
    return classes.getOrDefault(fault, List.of());
  }

  void classify(Fault fault, FaultClass alike) {
    List<Fault> all = members.computeIfAbsent(alike, first -> new ArrayList<>());
    all.add(fault);
    classes.put(fault, all);
  }

  public Set<Fault> struck() {
    return struck;
  }

  public Set<Step> reached() {
    return reached;
  }

  public Map<Site, Doubt> doubts() {
    return doubts;
  }

  /** Returns an insert for each store that gets one after a check. */
  public Map<String, Insert> inserts() {
    return inserts;
  }

  /** Returns the rows that it has looked for, whether or not they were there. */
  public Set<Durable.Key> rowsRead() {
    return rowsRead;
  }

  /**
   * Returns the stores of the loaded entities that it has changed, whether or not it saves them.
   */
  public Set<String> storesOfChangedEntities() {
    return storesOfChangedEntities;
  }

  public boolean shows(Trait trait) {
    return traits.contains(trait);
  }

  public End end() {
    return end;
  }

  /** Returns the set of records that neither this run nor a restart will read again. */
  public int passed() {
    return passed;
  }

  public long sleptMillis() {
    return sleptMillis;
  }

  /** Returns the number of nodes that it evaluated. */
  public int work() {
    return work;
  }

  /**
   * Returns how many fields it has visited to store a row, or to learn which records an object
   * holds.
   */
  public long fieldsWalked() {
    return fieldsWalked;
  }

  /** Returns whether the code has returned other data of these records than in {@code other}. */
  public boolean answersOtherwise(Run other, int records) {
    Data result = results.get(records);
    return result != null && result.records() != 0 && !result.equals(other.results.get(records));
  }

  /**
   * Returns whether a caller who waits for a sender's future gets another value than in {@code
   * other}.
   */
  public boolean repliesOtherwise(Run other, int records) {
    return replies.containsKey(records) && !replies.get(records).equals(other.replies.get(records));
  }

  public boolean resultDiffersFrom(Run other, int records) {
    return !Objects.equals(results.get(records), other.results.get(records));
  }

  /** Returns whether a step was given other data for these records than in {@code other}. */
  public boolean differsFrom(Run other, Step step, int records) {
    List<Object> key = List.of(step, records);
    return operands.containsKey(key) && !operands.get(key).equals(other.operands.get(key));
  }

  /** Returns the first transaction that a checked exception has committed. */
  public Optional<CheckedCommit> checkedCommit() {
    return Optional.ofNullable(checkedCommit);
  }
}
