package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a list, queue, set, array, stream or {@code Optional}: the elements
 * that it holds in a simulated run. {@link Sequences} has the methods of the collections.
 */
final class Sequence implements Aggregate, Model {
  enum Kind {
    LIST,
    QUEUE,
    PRIORITY_QUEUE,
    SET,
    SORTED_SET,
    STREAM,
    OPTIONAL
  }

  private final Kind kind;
  private final List<Val> items = new ArrayList<>();

  /** For a view: what removes each item from the collection behind it. */
  private final List<Runnable> removers = new ArrayList<>();

  Sequence(Kind kind, List<? extends Val> content) {
    this.kind = kind;
    for (Val value : content) {
      add(value);
    }
  }

  static Sequence list(List<? extends Val> content) {
    return new Sequence(Kind.LIST, content);
  }

  static Sequence stream(List<? extends Val> content) {
    return new Sequence(Kind.STREAM, content);
  }

  static Sequence optional(Val content) {
    return new Sequence(Kind.OPTIONAL, content.equals(NULL) ? List.of() : List.of(content));
  }

  Kind kind() {
    return kind;
  }

  boolean isSet() {
    return kind == Kind.SET || kind == Kind.SORTED_SET;
  }

  int size() {
    return items.size();
  }

  Val get(int index) {
    return items.get(index);
  }

  void set(int index, Val value) {
    items.set(index, value);
  }

  int indexOf(Val value) {
    Val key = Operands.key(value);
    for (int index = 0; index < items.size(); index++) {
      if (Operands.key(items.get(index)).equals(key)) {
        return index;
      }
    }
    return -1;
  }

  /** Adds an item where its kind puts it, and returns whether it did. */
  @CanIgnoreReturnValue
  boolean add(Val value) {
    if (isSet() && indexOf(value) >= 0) {
      return false;
    }
    int index = items.size();
    while ((kind == Kind.SORTED_SET || kind == Kind.PRIORITY_QUEUE)
        && index > 0
        && Order.natural(items.get(index - 1), value) > 0) {
      index--;
    }
    insert(index, value, () -> {});
    return true;
  }

  void insert(int index, Val value, Runnable remover) {
    items.add(index, value);
    removers.add(index, remover);
  }

  @CanIgnoreReturnValue
  Val removeAt(int index) {
    removers.remove(index).run();
    return items.remove(index);
  }

  @CanIgnoreReturnValue
  boolean remove(Val value) {
    int index = indexOf(value);
    if (index >= 0) {
      removeAt(index);
    }
    return index >= 0;
  }

  @CanIgnoreReturnValue
  boolean removeIf(Predicate<Val> test) {
    int removed = 0;
    List<Val> before = elements();
    for (int index = 0; index < before.size(); index++) {
      if (test.test(before.get(index)) && index - removed < items.size()) {
        removeAt(index - removed++);
      }
    }
    return removed > 0;
  }

  /** Returns a copy of some items, whose removal also removes them from this. */
  Sequence view(List<Val> some) {
    Sequence view = new Sequence(kind, List.of());
    some.forEach(item -> view.insert(view.size(), item, () -> remove(item)));
    return view;
  }

  @Override
  public List<Val> elements() {
    return List.copyOf(items);
  }

  @Override
  public Iterable<Val> parts() {
    return items;
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (kind) {
      case STREAM -> Streams.call(elements(), call);
      case OPTIONAL -> asOptionalOrStream(call);
      default -> Sequences.call(this, call);
    };
  }

  /**
   * Without a type, what {@code map} makes of a query's answer is taken for an {@code Optional}. A
   * method that only a stream has shows that it is a stream of that row.
   */
  private @Nullable Val asOptionalOrStream(LibraryCall call) {
    Val result = Optionals.call(Operands.first(items), !items.isEmpty(), call);
    return result == null ? Streams.call(elements(), call) : result;
  }
}
