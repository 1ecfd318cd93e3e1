package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.machine.Durable.Row;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entities that the code has loaded, and what it sets in them. */
final class LoadedRows {
  private final Machine machine;

  /** The store from which each result was loaded, by its symbol. */
  private final Map<Long, String> loaded = new HashMap<>();

  /** The columns of the loaded entities, as the code has set them. */
  private final Map<Durable.Key, Map<String, Val>> entities = new HashMap<>();

  LoadedRows(Machine machine) {
    this.machine = machine;
  }

  /** Notes that {@code answer} is what a lookup has loaded from a store. */
  void load(String store, Data answer, Optional<Row> row) {
    loaded.put(answer.symbol(), store);
    if (Integer.bitCount(answer.records()) == 1) {
      entities.put(keyOf(store, answer), new HashMap<>(row.map(Row::columns).orElseGet(Map::of)));
    }
  }

  /** Returns the columns that a save of the entity under {@code key} writes. */
  Map<String, Val> columnsAt(Durable.Key key) {
    return entities.getOrDefault(key, Map.of());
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
        .anyMatch(
            each ->
                each instanceof Data data
                    && data.is(Data.ANSWER)
                    && !data.is(Data.SCALAR)
                    && isLoaded(data));
  }

  boolean isLoaded(Data entity) {
    return Integer.bitCount(entity.records()) == 1 && loaded.containsKey(entity.symbol());
  }

  Val column(Data entity, String name) {
    Val set = columnsOf(entity).get(name);
    if (set != null) {
      return set;
    }
    Row row =
        machine.lookups.read(
            keyOf(loaded.getOrDefault(entity.symbol(), ""), entity), machine.durable);
    return entity.is(Data.YES) && row != null && (row.fields() & Data.fieldOf(name)) != 0
        ? Data.of(name, entity).withFields(Data.fieldOf(name)).with(Data.COPY)
        : Data.of(name, entity);
  }

  void setColumn(Data entity, String name, Val value) {
    columnsOf(entity).put(name, value);
  }

  private Map<String, Val> columnsOf(Data entity) {
    return entities.computeIfAbsent(
        keyOf(loaded.getOrDefault(entity.symbol(), ""), entity), key -> new HashMap<>());
  }

  private static Durable.Key keyOf(String store, Data data) {
    return new Durable.Key(store, Integer.numberOfTrailingZeros(data.records()));
  }
}
