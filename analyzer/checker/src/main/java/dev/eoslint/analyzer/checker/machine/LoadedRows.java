package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.machine.Durable.Row;
import dev.eoslint.analyzer.checker.machine.StoredColumns.Cell;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the entities that simulated code has loaded from a database, and the fields that it sets
 * in them. So a save stores those values, and a status check on a redelivery finds them.
 */
final class LoadedRows {
  private final Machine machine;

  /** The store from which each result was loaded, by its symbol. */
  private final Map<Long, String> loaded = new HashMap<>();

  /** The columns of the loaded entities, as the code has set them. */
  private final Map<Durable.Key, Map<String, Val>> entities = new HashMap<>();

  /** What had been written to each of those rows when it was loaded. */
  private final Map<Durable.Key, Map<String, Cell>> cells = new HashMap<>();

  /**
   * What the code has assigned to each entity since it was loaded, which a later load of its table
   * does not undo.
   */
  private final Map<Durable.Key, Map<Long, Map<String, Val>>> assigned = new HashMap<>();

  /** The records for which a transition has run since their delivery. */
  private int transitions;

  /** The records whose data the code has changed since their delivery. */
  private int changed;

  /** The entity from which each column was read. */
  private final Map<Data, Data> owners = new HashMap<>();

  /** An object in a field of a loaded entity. Its fields are columns too. */
  private record Part(Data entity, String path) {
    Slot column(Slot field) {
      return new Slot("", path + "." + field.name(), field.isTransient());
    }
  }

  private final Map<Data, Part> parts = new HashMap<>();

  private final Set<String> unsaved = new HashSet<>();

  LoadedRows(Machine machine) {
    this.machine = machine;
  }

  /** Notes that {@code answer} is what a lookup has loaded from a store. */
  void load(String store, Data answer, Optional<Row> row, Map<String, Cell> written) {
    loaded.put(answer.symbol(), store);
    if (Integer.bitCount(answer.records()) == 1) {
      Map<String, Val> columns = new HashMap<>(row.map(Row::columns).orElseGet(Map::of));
      columns.replaceAll((name, value) ->
          value instanceof Data data && !data.is(Data.ANSWER | Data.PERHAPS)
              ? data.with(Data.FILLED)
              : value);
      // A statement may have set a column after the entity was saved.
      columns
          .entrySet()
          .removeIf(column ->
              StoredColumns.cell(written, column.getKey())
                  .filter(cell -> row.filter(saved -> saved.write().equals(cell.write())).isEmpty())
                  .isPresent());
      entities.put(keyOf(store, answer), columns);
      cells.put(keyOf(store, answer), written);
      assigned.getOrDefault(keyOf(store, answer), new HashMap<>()).remove(answer.symbol());
    }
  }

  /** Returns a copy of the columns that a save of the entity under {@code key} writes. */
  Map<String, Val> columnsAt(Durable.Key key) {
    Map<String, Val> columns = new HashMap<>(entities.getOrDefault(key, Map.of()));
    assigned.getOrDefault(key, Map.of()).values().forEach(set -> set.forEach(columns::putIfAbsent));
    columns.keySet().removeAll(unsaved);
    return columns;
  }

  /** Returns the write of a call that is given an entity as it was loaded, or a list of such. */
  Step.@Nullable Write savedAgain(List<List<Val>> rows) {
    return rows.stream()
        .findFirst()
        .flatMap(row -> row.stream().findFirst())
        .flatMap(first -> RowOperands.among(List.of(first), Data.class))
        .filter(entity -> entity.is(Data.ANSWER))
        .map(entity -> loaded.get(entity.symbol()))
        .map(store -> new Step.Write(store, Change.UPDATE))
        .orElse(null);
  }

  /** Returns whether a call is given an entity as it was loaded, whose row it cannot insert. */
  boolean isAmong(List<List<Val>> rows) {
    return rows.stream()
        .flatMap(List::stream)
        .anyMatch(each ->
            each instanceof Data data
                && data.is(Data.ANSWER)
                && !data.is(Data.SCALAR)
                && isLoaded(data));
  }

  void noteDelivery(int records) {
    assigned.keySet().removeIf(key -> (records & (1 << key.record())) != 0);
    transitions &= ~records;
    changed &= ~records;
  }

  /** Returns whether {@code routine} is a transition of a loaded entity, and notes that. */
  boolean entersTransition(Routine routine, Val self) {
    if (routine.isTransition() && self instanceof Data entity && isLoaded(entity)) {
      transitions |= entity.records();
      machine.run.traits.add(Run.Trait.CHANGES_STATUS);
      return true;
    }
    return false;
  }

  void noteChange(Data owner) {
    changed |= owner.records();
  }

  /**
   * Returns whether a call flushes or saves an entity whose transition has declined to change it.
   */
  boolean writesNothing(LibraryCall call) {
    Val written =
        call.method().equals("flush")
            ? call.receiver()
            : Set.of("save", "saveAndFlush", "merge").contains(call.method())
                ? call.argument(0)
                : null;
    return written instanceof Data entity
        && isLoaded(entity)
        && (entity.records() & transitions & ~changed) != 0;
  }

  /**
   * Returns whether a setter is called on a new entity, and so stores nothing yet, as in a
   * find-or-create.
   */
  static boolean setsNewObject(Step.Access access, LibraryCall call) {
    return access.write() != null
        && access.write().bySetter()
        && call.receiver() instanceof Instance;
  }

  boolean isLoaded(Data entity) {
    return Integer.bitCount(entity.records()) == 1 && loaded.containsKey(entity.symbol());
  }

  Val column(Data entity, Slot field) {
    machine.missingRows.use(entity, "NullPointerException");
    String name = field.name();
    Val set = columnsOf(entity).get(name);
    if (set != null) {
      return set;
    }
    String store = loaded.getOrDefault(entity.symbol(), "");
    Optional<Cell> cell =
        StoredColumns.cell(cells.getOrDefault(keyOf(store, entity), Map.of()), name)
            .filter(any -> !field.isTransient() && entity.is(Data.REWRITTEN | Data.STALE));
    Optional<Val> constant = cell.flatMap(Cell::constant);
    if (constant.isPresent()) {
      return constant.get();
    }
    Data read =
        Data.of(name, entity).without(Data.STALE).madeOf(new Ingredient.Column(store, name));
    Data column =
        cell.isPresent() || mayBeRenamedStatus(entity, name, store)
            ? read.with(Data.STALE).madeOf(new Ingredient.Calculated(new Ingredient.Row(store)))
            : read;
    if (!field.isTransient()) {
      owners.put(column, entity);
      parts.put(column, new Part(entity, name));
    }
    Row row = machine.lookups.read(keyOf(store, entity), machine.durable);
    return entity.is(Data.YES) && row != null && (row.fields() & Data.fieldOf(name)) != 0
        ? column.withFields(Data.fieldOf(name)).with(Data.COPY)
        : column;
  }

  /**
   * Returns whether a field is a status, and a statement has set one that a mapper may have put
   * there under another name.
   */
  private boolean mayBeRenamedStatus(Data entity, String field, String store) {
    return entity.is(Data.REWRITTEN)
        && columnsOf(entity).isEmpty()
        && isStatus(WriteDetails.columnName(field))
        && cells.getOrDefault(keyOf(store, entity), Map.of()).keySet().stream()
            .anyMatch(LoadedRows::isStatus);
  }

  private static boolean isStatus(String column) {
    return column.endsWith("status") || column.endsWith("state");
  }

  /**
   * Follows the ids in a collection of an entity, each as a column of its own. Returns the result
   * of a call that finds one.
   */
  Optional<Val> onCollection(LibraryCall call) {
    Data entity = call.receiver() instanceof Data column ? owners.get(column) : null;
    if (entity == null || !LibraryTypes.isCollection(call.op().type())) {
      return Optional.empty();
    }
    Map<String, Val> columns = columnsOf(entity);
    String collection = Data.of("", Objects.requireNonNull(call.receiver())).symbol() + " has ";
    String method = call.method();
    if (!method.equals("add") && LibraryMethod.CHANGES.has(method)) {
      columns.keySet().removeIf(name -> name.startsWith(collection));
    } else if (call.argument(0) instanceof Data id && !id.is(Data.RANDOM | Data.LOAD)) {
      String element = collection + id.symbol();
      if (columns.containsKey(element) && method.equals("contains")) {
        return Optional.of(Val.TRUE);
      } else if (method.equals("add")
          && !machine.evaluator.isUncertain()
          && columns.put(element, id) != null
          && call.type().endsWith("Set")) {
        return Optional.of(Val.FALSE);
      }
    }
    return Optional.empty();
  }

  /**
   * Answers a getter or {@code equals} on what an earlier delivery has stored, where its class is
   * not known, as for the values of a Redis hash or a row in a map.
   */
  Optional<Val> onUntyped(LibraryCall call) {
    Val receiver = call.receiver();
    if (receiver != null && call.method().equals("equals")) {
      return holds(receiver, call.argument(0)) || holds(call.argument(0), receiver)
          ? Optional.of(Val.TRUE)
          : Optional.empty();
    } else if (receiver instanceof Data row
        && row.is(Data.REWRITTEN)
        && isLoaded(row)
        && call.method().startsWith("get")
        && call.argument(0) instanceof Val.Literal key
        && key.value() instanceof String name) {
      return StoredColumns.cell(
              cells.getOrDefault(keyOf(loaded.getOrDefault(row.symbol(), ""), row), Map.of()), name)
          .flatMap(Cell::constant);
    }
    return receiver instanceof Data entity && isFound(entity) && call.arguments().isEmpty()
        ? columnsOf(entity).entrySet().stream()
            .filter(column ->
                column.getKey().equals(call.method())
                    || call.method().equalsIgnoreCase(BeanProperties.getterOf(column.getKey())))
            .map(Map.Entry::getValue)
            .findFirst()
        : Optional.empty();
  }

  private boolean holds(Val stored, Val wanted) {
    if (!(stored instanceof Data value && isFound(value))) {
      return false;
    }
    Data part = Data.of("", wanted);
    Row row =
        machine.lookups.read(
            keyOf(loaded.getOrDefault(value.symbol(), ""), value), machine.durable);
    return row != null
        && row.columns().isEmpty()
        && part.records() == value.records()
        && !part.is(Data.RANDOM | Data.LOAD)
        && part.fields() != 0
        && (part.fields() & ~row.fields()) == 0;
  }

  private boolean isFound(Data answer) {
    return answer.is(Data.YES) && !answer.is(Data.SCALAR) && isLoaded(answer);
  }

  /** Returns what this or an earlier delivery has put into a field of a part of an entity. */
  Optional<Val> columnOfPart(Data object, Slot field) {
    return Optional.ofNullable(parts.get(object))
        .map(part -> columnsOf(part.entity).get(part.column(field).name()));
  }

  void setColumnOfPart(Data object, Slot field, Val value) {
    Part part = parts.get(object);
    if (part != null) {
      setColumn(part.entity, part.column(field), value);
    }
  }

  void setColumn(Data entity, Slot field, Val value) {
    machine.missingRows.use(entity, "NullPointerException");
    if (field.isTransient()) {
      unsaved.add(field.name());
    }
    machine.run.storesOfChangedEntities.add(loaded.getOrDefault(entity.symbol(), ""));
    columnsOf(entity).put(field.name(), value);
    assigned
        .computeIfAbsent(
            keyOf(loaded.getOrDefault(entity.symbol(), ""), entity), key -> new LinkedHashMap<>())
        .computeIfAbsent(entity.symbol(), symbol -> new HashMap<>())
        .put(field.name(), value);
  }

  private Map<String, Val> columnsOf(Data entity) {
    return entities.computeIfAbsent(
        keyOf(loaded.getOrDefault(entity.symbol(), ""), entity), key -> new HashMap<>());
  }

  private static Durable.Key keyOf(String store, Data data) {
    return new Durable.Key(store, Integer.numberOfTrailingZeros(data.records()));
  }
}
