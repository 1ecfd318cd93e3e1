package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a {@code Map}: the entries that it holds in a simulated run. {@link
 * Tables} has its methods.
 */
final class Table implements Aggregate, Model {
  private final Map<Val, Entry> content = new LinkedHashMap<>();
  private final boolean sorted;
  private @Nullable Table parent;

  Table(boolean sorted) {
    this.sorted = sorted;
  }

  List<Entry> entries() {
    List<Entry> all = new ArrayList<>(content.values());
    if (sorted && all.stream().allMatch(entry -> Operands.isNumber(entry.key()))) {
      all.sort((left, right) -> Order.natural(left.key(), right.key()));
    }
    return all;
  }

  List<Val> keys() {
    return entries().stream().map(Entry::key).toList();
  }

  int size() {
    return content.size();
  }

  boolean has(Val key) {
    return content.containsKey(Operands.key(key));
  }

  Val get(Val key) {
    return valueOf(content.get(Operands.key(key)));
  }

  @CanIgnoreReturnValue
  Val put(Val key, Val value) {
    return valueOf(content.put(Operands.key(key), new Entry(key, value, this)));
  }

  @CanIgnoreReturnValue
  Val remove(Val key) {
    if (parent != null && has(key)) {
      parent.remove(key);
    }
    return valueOf(content.remove(Operands.key(key)));
  }

  private static Val valueOf(@Nullable Entry entry) {
    return entry == null ? NULL : entry.value();
  }

  /** Returns a copy of a part of each entry, whose removal removes the entry. */
  Sequence view(Sequence.Kind kind, Function<Entry, Val> part) {
    Sequence view = new Sequence(kind, List.of());
    entries()
        .forEach(entry -> view.insert(view.size(), part.apply(entry), () -> remove(entry.key())));
    return view;
  }

  /** Returns a copy of the entries of some keys, whose removal also removes them from this. */
  Table range(Predicate<Val> keys) {
    Table range = new Table(sorted);
    entries().stream()
        .filter(entry -> keys.test(entry.key()))
        .forEach(entry -> range.put(entry.key(), entry.value()));
    range.parent = this;
    return range;
  }

  @Override
  public List<Val> elements() {
    return List.copyOf(entries());
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return Tables.call(this, call);
  }
}
