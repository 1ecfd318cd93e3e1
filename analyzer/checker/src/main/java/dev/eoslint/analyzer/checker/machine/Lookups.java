package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.machine.Durable.Row;
import dev.eoslint.analyzer.checker.machine.StoredColumns.Cell;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the queries that can act as duplicate checks, such as {@code inbox.existsById(id)}. It
 * answers them from the rows that earlier deliveries have written.
 */
final class Lookups {

  private final Machine machine;

  /**
   * For each store, the symbol of the last check that found none of the rows written in this
   * search.
   */
  private final Map<String, Long> unanswered = new HashMap<>();

  /** The symbol of what each query of a relay was first asked with. */
  private final Map<Step, Long> firstOperands = new HashMap<>();

  private boolean readOffsets;

  Lookups(Machine machine) {
    this.machine = machine;
  }

  boolean hasReadOffsets() {
    return readOffsets;
  }

  /**
   * Answers a lookup of the ids of a batch, if the code branches on its result and then stores such
   * rows. Those are marks, so it finds just what the pipeline has written.
   */
  Optional<Val> marksAmong(Step.Access access, Step step, LibraryCall call, Durable state) {
    Step.Check check = access.check();
    if (check == null || step.isWork() || !check.guards() || check.byState() || check.scalar()) {
      return Optional.empty();
    }
    return idsGivenTo(call)
        .map(ids ->
            Values.list(
                ids.stream()
                    .flatMap(id -> markOf(id, check, step, call, state).stream())
                    .toList()));
  }

  /** Returns the elements of the first collection that holds a value for each of some records. */
  private static Optional<List<Val>> idsGivenTo(LibraryCall call) {
    return call.arguments().stream()
        .flatMap(given ->
            Values.entries(given)
                .map(named -> named.values().stream())
                .orElseGet(() -> Stream.of(given)))
        .filter(Aggregate.class::isInstance)
        .map(ids -> ((Aggregate) ids).elements())
        .filter(
            ids -> ids.stream().allMatch(id -> Integer.bitCount(Data.of("", id).records()) == 1))
        .findFirst();
  }

  /**
   * Returns the row that is stored under an id, or the id itself if the query only selects that.
   */
  private Optional<Val> markOf(
      Val id, Step.Check check, Step step, LibraryCall call, Durable state) {
    Data key = Data.of("", id);
    String returned = WriteDetails.columnName(check.returned());
    if (check.selection().criteria().stream()
        .anyMatch(test -> test.isOfKey() && test.column().equals(returned))) {
      return find(check.store(), key, step, state, row -> row.change() != Change.DELETE)
          .map(row -> id);
    }
    return Optional.of(check(check, step, call, key, List.of(), state))
        .filter(row -> row instanceof Data found && found.is(Data.YES));
  }

  /** Returns the answer of a lookup, or of a write that says whether it has changed anything. */
  Val check(
      Step.Check check,
      Step step,
      LibraryCall call,
      Data key,
      List<List<Val>> rows,
      Durable state) {
    Data answer =
        new Data(
            key.records(),
            key.fields() & ~Data.WHOLE,
            Data.ANSWER | (check.scalar() || check.claims() ? Data.SCALAR : 0),
            step.site().hashCode(),
            check.scalar() && check.returned().isEmpty()
                ? null
                : new Ingredient.Row(check.store()));
    Optional<Val.Partition> partition =
        rows.stream().findFirst().flatMap(row -> RowOperands.among(row, Val.Partition.class));
    if (key.records() == 0 && partition.isPresent()) {
      readOffsets = true;
      int stored = state.stored().get(partition.get().number());
      return stored < 0 ? answer.with(Data.NO) : new Val.Offset(stored);
    }
    if (changesOnRetry(key)) {
      machine.doubt(step.site(), Run.Doubt.KEY_OF_COPY);
    }
    Optional<Row> row =
        find(
            check.store(),
            key,
            step,
            state,
            found -> check.byState() || mayMean(step, rows, found));
    Map<String, Cell> columns = columnsSeenBy(step, check.store(), key, state);
    machine.loadedRows.load(check.store(), answer, row, columns);
    Data found =
        check.claims()
            ? answer.with(isFirstTime(step, row, columns) ? Data.YES : Data.NO)
            : selected(check, key, answerOf(check, step, key, answer, row), columns);
    if (found.is(Data.NO)) {
      if (check.selection().demandsRow()) {
        throw new Thrown(Stores.missingRow("EmptyResultDataAccessException"));
      }
      return machine.missingRows.missed(check.store(), found);
    } else if (check.claims()) {
      return found;
    } else if (!check.returned().isEmpty()) {
      return valueOf(check, call, found, columns);
    } else if (found.is(Data.YES) && check.scalar()) {
      found = found.madeOf(new Ingredient.Answer(check.store(), true));
    }
    return columns.isEmpty()
        ? found
        : found.with(mayFindOthers(check, row, columns) ? Data.STALE : Data.REWRITTEN);
  }

  /**
   * Returns the columns that have been written for the record of a call, which then counts as a
   * sighting.
   */
  Map<String, Cell> columnsSeenBy(Step call, String store, Data key, Durable state) {
    if (Integer.bitCount(key.records()) != 1
        || (key.is(Data.RANDOM) && key.fields() == 0)
        || isOfCopy(key)) {
      return Map.of();
    }
    int record = Integer.numberOfTrailingZeros(key.records());
    Row row = state.rows().get(new Durable.Key(store, record));
    Map<String, Cell> columns = StoredColumns.read(store, record, state, machine.run.rowsRead);
    if (columns.isEmpty() || (row != null && !matches(key, row))) {
      return Map.of();
    }
    noteSighting(call, columns.values().iterator().next().write());
    return columns;
  }

  private void noteSighting(Step call, Site write) {
    if (machine.scenario.restart()) {
      machine.run.sightings.add(new Run.Sighting(call, write, machine.run.events.size()));
    }
  }

  /** Returns whether a write that tells if it has changed anything finds its work undone. */
  private static boolean isFirstTime(Step step, Optional<Row> row, Map<String, Cell> columns) {
    Step.Write own = step.action() instanceof Step.Access access ? access.write() : null;
    boolean gone = row.filter(found -> found.change() == Change.DELETE).isPresent();
    if (own == null || row.isEmpty()) {
      return row.isEmpty();
    } else if (own.change() == Change.DELETE) {
      return !gone;
    }
    Set<String> assigned = own.details().columns().keySet();
    return gone
        || (!assigned.isEmpty()
            && !assigned.contains(WriteDetails.ANY_COLUMN)
            && (own.change() == Change.UPDATE
                || !own.store().startsWith(FailureDomain.KEY_VALUE_STORE.name()))
            && assigned.stream().noneMatch(name -> StoredColumns.cell(columns, name).isPresent()));
  }

  /** Returns the value of the one column that a lookup selects. */
  private Val valueOf(Step.Check check, LibraryCall call, Data answer, Map<String, Cell> columns) {
    Optional<Cell> cell = StoredColumns.cell(columns, check.returned());
    if (cell.isEmpty()) {
      return answer.madeOf(new Ingredient.Column(check.store(), check.returned()));
    }
    Optional<Val> recalled =
        answer.is(Data.YES)
            ? machine.recalledValues.recall(check, call, cell.get().given(), answer)
            : Optional.empty();
    return recalled
        .or(() ->
            cell.flatMap(Cell::constant)
                .filter(any -> !check.byState())
                .map(constant -> machine.recalledValues.resultWith(constant, call, answer)))
        .orElse(answer.with(Data.STALE));
  }

  /**
   * Corrects the answer of a query such as {@code findByIdAndStatus} by the columns that have been
   * stored.
   */
  private Data selected(Step.Check check, Data key, Data answer, Map<String, Cell> columns) {
    if (columns.isEmpty() || answer.is(Data.NO) || key.fields() == 0 || isRelay()) {
      return answer;
    }
    Data open = answer.without(Data.YES | Data.CHANGED);
    return switch (RowCriteria.of(check.selection(), columns)) {
      case MATCHES -> open.with(Data.YES);
      case NO_LONGER -> open.with(Data.NO);
      case AS_BEFORE -> answer;
      case UNKNOWN -> {
        Data stale = answer.without(Data.YES).with(Data.STALE);
        if (check.selection().demandsRow()) {
          machine.decisions.noteUntriedThrow(stale);
        }
        yield stale;
      }
    };
  }

  /**
   * Returns whether a lookup may find a row that it has missed before the writes, or the reverse.
   */
  private static boolean mayFindOthers(
      Step.Check check, Optional<Row> row, Map<String, Cell> columns) {
    return (columns.containsKey(WriteDetails.ANY_COLUMN) && (row.isEmpty() || check.byState()))
        || (row.isEmpty()
            && !check.hasNamedStore()
            && !columns.values().stream().allMatch(Cell::overwrites));
  }

  private Data answerOf(Step.Check check, Step step, Data key, Data answer, Optional<Row> row) {
    boolean gone = row.filter(found -> found.change() == Change.DELETE).isPresent();
    if (isWorkList(check, key) && hasMoved(step, key)) {
      machine.run.traits.add(Run.Trait.MOVES_POSITION);
      return answer.with(Data.CHANGED);
    } else if (row.isEmpty()) {
      unanswered.put(check.store(), answer.symbol());
      return answer;
    } else if (gone) {
      return answer.with(Data.NO);
    } else if (isRelay() && check.scalar() && !check.column().isEmpty() && key.fields() == 0) {
      return answer.with(Data.CHANGED);
    } else if (check.scalar() && !check.guards() && setsOtherColumns(row.get(), key)) {
      return answer;
    } else if (isWorkList(check, key)) {
      return answer.with(Data.CHANGED);
    } else if (check.byState()
        || row.get().change() == Change.UPDATE
        || Integer.bitCount(key.records()) > 1) {
      return check.guards() && !needsNoGuess(row.get(), check) ? answer.with(Data.CHANGED) : answer;
    }
    return answer.with(Data.YES | (check.guards() && !check.column().isEmpty() ? Data.CHANGED : 0));
  }

  /**
   * A subscriber that is saved after each push stays active unless this run has retired it. And if
   * the search has followed all changes of an entity, tests of its other fields come out as before.
   */
  private static boolean needsNoGuess(Row row, Step.Check check) {
    Set<String> assigned = row.columns().keySet();
    return !check.marks().isEmpty()
        && !assigned.isEmpty()
        && (check.byState()
            ? row.columns().entrySet().stream()
                .filter(column -> check.marks().contains(column.getKey()))
                .allMatch(column -> retiresOnlySome(column.getKey(), column.getValue()))
            : assigned.containsAll(check.marks()));
  }

  /**
   * An open condition around {@code setSent(true)} tends to test for success, and one around {@code
   * setActive(false)} for failure.
   */
  private static boolean retiresOnlySome(String column, Val value) {
    return value instanceof Data data
        && data.is(Data.PERHAPS)
        && Guess.IN_SERVICE_FLAG.matches(column);
  }

  private static boolean mayMean(Step lookup, List<List<Val>> operands, Row row) {
    return row.insertions().isEmpty()
        || row.insertions().stream().anyMatch(each -> each.mayBeFoundBy(lookup, operands));
  }

  /** What a relay writes takes a row out of its query, whatever the query is called. */
  private boolean isWorkList(Step.Check check, Data key) {
    return !check.scalar() && key.fields() == 0 && isRelay();
  }

  private boolean isRelay() {
    return machine.program.container().filter(it -> it.commit() == Commit.SCHEDULE).isPresent();
  }

  /** A query that starts at a position, in a table or a field, omits a row once that has moved. */
  private boolean hasMoved(Step query, Data key) {
    long first = firstOperands.computeIfAbsent(query, absent -> key.symbol());
    return key.is(Data.CHANGED) || (first != key.symbol() && !key.is(Data.LOAD));
  }

  /** Changing a loaded entity is no mark, unless it stores what the lookup asks for. */
  private static boolean setsOtherColumns(Row row, Data key) {
    return !row.columns().isEmpty()
        && row.columns().values().stream()
            .noneMatch(value -> value instanceof Data data && (data.fields() & key.fields()) != 0);
  }

  /** A key that is only an offset is the same for records of different partitions. */
  Optional<Row> find(String store, Data key, Step step, Durable state, Predicate<Row> meant) {
    if ((key.is(Data.RANDOM) && key.fields() == 0) || isOfCopy(key)) {
      return Optional.empty();
    }
    List<Rec> own = machine.scenario.input().among(key.records());
    for (Rec other : machine.scenario.input().records()) {
      boolean same = own.contains(other);
      boolean sharesKey =
          key.fields() == Data.OFFSET && own.size() == 1 && own.get(0).offset() == other.offset();
      Row row = same || sharesKey ? read(new Durable.Key(store, other.index()), state) : null;
      if (row != null && matches(key, row) && meant.test(row)) {
        RunEvent.Detail by = same ? RunEvent.Detail.NONE : RunEvent.Detail.BY_OTHER_RECORD;
        machine.log(
            new RunEvent(RunEvent.Kind.FOUND, step.site(), key.records(), step, by, row.write()));
        noteSighting(step, row.write());
        return Optional.of(row);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a key stands for the copy on a retry topic, and so not for the original. */
  boolean isOfCopy(Data key) {
    return changesOnRetry(key) && machine.container.isRetrying();
  }

  /** The copy of a record on a retry topic has another offset. */
  boolean changesOnRetry(Data key) {
    return (key.fields() & Data.OFFSET) != 0
        && machine.program.container().filter(it -> it.failure().retriesCopies()).isPresent();
  }

  /** Only single parts of the record are certain to differ: two, or one with different prefixes. */
  static boolean matches(Data key, Row row) {
    return Long.bitCount(key.fields()) != 1
        || Long.bitCount(row.fields()) != 1
        || ((key.fields() | row.fields()) & Data.WHOLE) != 0
        || (key.fields() == row.fields()
            && (Affixes.mayAgree(Affixes.of(key), row.affixes()) || hasColumnLike(key, row)));
  }

  /** An entity can hold an id both as it is and inside a longer text. */
  private static boolean hasColumnLike(Data key, Row row) {
    return row.columns().values().stream()
        .anyMatch(value ->
            value instanceof Data column
                && column.fields() == key.fields()
                && Affixes.mayAgree(Affixes.of(key), Affixes.of(column)));
  }

  @Nullable Row read(Durable.Key key, Durable state) {
    machine.run.rowsRead.add(key);
    return state.rows().get(key);
  }

  /** Notes whether a row is inserted because the check before it has found one, or none. */
  void noteInsert(Step.Access access, Step step, Step.@Nullable Write write) {
    if (write != null
        && write.change() != Change.UPDATE
        && write.change() != Change.AMOUNT
        && write.change() != Change.DELETE
        && access.repetition() != Step.Repetition.ABSORBED
        && access.check() == null
        && unanswered.containsKey(write.store())) {
      machine.run.inserts.merge(
          write.store(),
          new Run.Insert(step.site(), !machine.decisions.wasYes(unanswered.get(write.store()))),
          Run.Insert::or);
    }
  }
}
