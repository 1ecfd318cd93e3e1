package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The simulated state that survives a crash, and from which the restarted process begins: the
 * committed offsets and the rows written to other systems.
 *
 * @param rowsHash the hash code of {@code rows}. The search compares each state of a run with the
 *     next, and this tells them apart without a walk over all rows
 * @param committed the group's offset in each partition
 * @param stored the offset that a database holds for each partition; negative if it has none
 */
public record Durable(
    int rowsHash, List<Integer> committed, List<Integer> stored, Map<Key, Row> rows) {
  public static final Durable EMPTY = new Durable(List.of(0, 0), List.of(-1, -1), Map.of());

  public Durable(List<Integer> committed, List<Integer> stored, Map<Key, Row> rows) {
    this(rows.hashCode(), committed, stored, rows);
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return object instanceof Durable other
        && rowsHash == other.rowsHash
        && committed.equals(other.committed)
        && stored.equals(other.stored)
        && rows.equals(other.rows);
  }

  @Override
  public int hashCode() {
    return Objects.hash(rowsHash, committed, stored);
  }

  /** The row of one record in one store. */
  public record Key(String store, int record) {}

  /**
   * What the processing of a record has done to its row.
   *
   * @param fields the parts of the record that it holds
   * @param affixes the constant texts that are joined to them
   * @param write the call that did it
   * @param insertions the rows that it stands for; empty if the code has only changed one
   */
  public record Row(
      Step.Change change,
      long fields,
      Set<String> affixes,
      Map<String, Val> columns,
      Site write,
      Set<Insertion> insertions) {}

  /** Returns this state without the rows of one record. */
  public Durable without(int record) {
    Map<Key, Row> left = new HashMap<>(rows);
    left.keySet().removeIf(key -> key.record() == record);
    return new Durable(committed, stored, left);
  }

  public Durable withoutRows() {
    return new Durable(committed, stored, Map.of());
  }

  /** Returns whether a lookup of {@code key} finds the same in both states. */
  public boolean agreesWith(Durable other, Key key) {
    return Objects.equals(rows.get(key), other.rows.get(key));
  }

  Durable committing(int partition, int offset) {
    return new Durable(rowsHash, with(committed, partition, offset), stored, rows);
  }

  Durable storing(int partition, int offset) {
    return new Durable(rowsHash, committed, with(stored, partition, offset), rows);
  }

  Durable writing(Key key, Row row) {
    Row before = rows.get(key);
    if (row.equals(before)) {
      return this;
    }
    int hash =
        rowsHash
            + Map.entry(key, row).hashCode()
            - (before == null ? 0 : Map.entry(key, before).hashCode());
    // A run keeps its state after each write, so the states must share their rows.
    PMap<Key, Row> shared = rows instanceof PMap<Key, Row> own ? own : HashTreePMap.from(rows);
    return new Durable(hash, committed, stored, shared.plus(key, row));
  }

  private static List<Integer> with(List<Integer> offsets, int partition, int offset) {
    List<Integer> changed = new ArrayList<>(offsets);
    changed.set(partition, offset);
    return changed;
  }
}
