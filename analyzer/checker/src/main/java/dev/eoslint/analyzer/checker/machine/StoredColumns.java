package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.machine.Durable.Row;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Keeps the columns that the writes for a record have set, in whichever way, so that any later read
 * of them gets the new value or knows that it may have one. They have entries of their own in the
 * durable state, beside the rows that lookups find.
 */
public final class StoredColumns {

  private static final String SUFFIX = " columns";

  private StoredColumns() {}

  /**
   * A column that {@code write} has set.
   *
   * @param constant its value, if that is one
   * @param possible the constants among which an undecided condition has chosen its value
   * @param filled whether its value is a time or a random one, and so not {@code null}
   * @param overwrites whether the write has changed a row that was there
   * @param given the parameters of its statement
   */
  record Cell(
      Optional<Val> constant,
      Set<Ingredient> possible,
      boolean filled,
      boolean overwrites,
      Site write,
      RecalledValues.Given given)
      implements Val {}

  /** Returns the change that a write makes with its details and these fields of an entity. */
  static UnaryOperator<Durable> writing(
      Step.Write write,
      Site site,
      int record,
      Map<String, Val> fields,
      boolean overwrites,
      RecalledValues.Given given) {
    Map<String, Val> set = new HashMap<>();
    fields.forEach((name, value) ->
        set.put(
            WriteDetails.columnName(name),
            new Cell(
                Optional.of(value).filter(Val.Literal.class::isInstance),
                value instanceof Data either && either.is(Data.PERHAPS)
                    ? Output.constantsIn(either)
                    : Set.of(),
                value instanceof Data data
                    && data.is(Data.LOAD | Data.RANDOM)
                    && !data.is(Data.PERHAPS),
                overwrites,
                site,
                given)));
    write
        .details()
        .columns()
        .forEach((name, value) ->
            set.put(
                name,
                new Cell(
                    value.map(StoredColumns::literal), Set.of(), false, overwrites, site, given)));
    boolean replacesAll =
        set.containsKey(WriteDetails.ANY_COLUMN) || write.change() == Step.Change.DELETE;
    Durable.Key key = keyOf(write.store(), record);
    return state -> {
      Row before = state.rows().get(key);
      Map<String, Val> all =
          new HashMap<>(before == null || replacesAll ? Map.of() : before.columns());
      all.putAll(set);
      return state.writing(key, new Row(Step.Change.UPDATE, 0, Set.of(), all, site, Set.of()));
    };
  }

  static Val literal(String text) {
    return text.equals("true") || text.equals("false")
        ? Val.of(text.equals("true"))
        : new Val.Literal(text);
  }

  /** Returns the columns of a record's row in a store, and in those that may be the same one. */
  static Map<String, Cell> read(
      String store, int record, Durable state, Set<Durable.Key> keysRead) {
    Map<String, Cell> found = new TreeMap<>();
    for (Durable.Key key : keysOf(store, record, state)) {
      keysRead.add(key);
      Row entry = state.rows().get(key);
      if (entry != null) {
        entry.columns().forEach((name, cell) -> found.putIfAbsent(name, (Cell) cell));
      }
    }
    return found;
  }

  /**
   * Returns a store's own key first. One of which only the kind is known may be any of that kind.
   */
  private static List<Durable.Key> keysOf(String store, int record, Durable state) {
    String kind = store.substring(0, store.indexOf(':') + 1);
    if (!kind.equals(store)) {
      return List.of(keyOf(store, record), keyOf(kind, record));
    }
    return Stream.concat(
            Stream.of(keyOf(store, record)),
            state.rows().keySet().stream()
                .filter(key ->
                    key.record() == record
                        && key.store().startsWith(kind)
                        && key.store().endsWith(SUFFIX))
                .sorted(Comparator.comparing(Durable.Key::store)))
        .toList();
  }

  /** Returns what a write has given to a column, or to columns among which it may be. */
  static Optional<Cell> cell(Map<String, Cell> columns, String name) {
    return Optional.ofNullable(
        columns.getOrDefault(WriteDetails.columnName(name), columns.get(WriteDetails.ANY_COLUMN)));
  }

  /** Returns whether the processing of the first record is seen to have set a column. */
  public static boolean hasSet(String store, String column, Durable state) {
    return read(store, 0, state, new HashSet<>()).containsKey(WriteDetails.columnName(column));
  }

  /** Returns the writes after which a column holds another constant than in {@code before}. */
  public static Stream<Site> replacingWrites(Durable before, Durable after) {
    return after.rows().entrySet().stream()
        .filter(entry -> before.rows().containsKey(entry.getKey()))
        .flatMap(entry -> {
          Map<String, Val> earlier =
              Objects.requireNonNull(before.rows().get(entry.getKey())).columns();
          return entry.getValue().columns().entrySet().stream()
              .flatMap(column ->
                  column.getValue() instanceof Cell now
                          && earlier.get(column.getKey()) instanceof Cell then
                          && now.constant.isPresent()
                          && then.constant.isPresent()
                          && !now.constant.equals(then.constant)
                      ? Stream.of(now.write)
                      : Stream.empty());
        });
  }

  /**
   * Returns whether the same columns of a record are set in both states, and to the same constants.
   */
  public static boolean agree(Durable one, Durable other, int record) {
    return constantsOf(one, record).equals(constantsOf(other, record));
  }

  /**
   * Returns whether {@code usual} has a constant in some column of a record, and {@code state} may
   * have each of those too.
   */
  public static boolean mayHaveConstantsOf(Durable usual, Durable state, int record) {
    Map<List<String>, Optional<Val>> marks = constantsOf(usual, record);
    marks.values().removeIf(Optional::isEmpty);
    Map<List<String>, Cell> cells = cellsOf(state, record);
    return !marks.isEmpty()
        && marks.entrySet().stream()
            .allMatch(mark -> {
              Cell cell = cells.get(mark.getKey());
              return cell != null
                  && (cell.constant.equals(mark.getValue())
                      || cell.possible.stream().anyMatch(mark.getValue().orElseThrow()::equals));
            });
  }

  private static Map<List<String>, Optional<Val>> constantsOf(Durable state, int record) {
    Map<List<String>, Optional<Val>> constants = new HashMap<>();
    cellsOf(state, record).forEach((column, cell) -> constants.put(column, cell.constant));
    return constants;
  }

  /** Returns the columns of a record, by store and name. */
  private static Map<List<String>, Cell> cellsOf(Durable state, int record) {
    Map<List<String>, Cell> cells = new HashMap<>();
    state
        .rows()
        .forEach((key, row) ->
            row.columns()
                .forEach((name, value) -> {
                  if (key.record() == record && value instanceof Cell cell) {
                    cells.put(List.of(key.store(), name), cell);
                  }
                }));
    return cells;
  }

  static Durable.Key keyOf(String store, int record) {
    return new Durable.Key(store + SUFFIX, record);
  }
}
