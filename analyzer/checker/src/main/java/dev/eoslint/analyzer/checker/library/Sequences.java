package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the methods of lists, queues, sets and arrays, such as {@code add} and {@code
 * contains}, on a {@link Sequence}.
 */
final class Sequences {
  private Sequences() {}

  static @Nullable Val call(Sequence self, LibraryCall call) {
    Val first = call.argument(0);
    int size = self.size();
    return switch (call.method()) {
      case "size", "count", "length" -> Num.size(size);
      case "isEmpty" -> Val.of(size == 0);
      case "remainingCapacity" -> Data.named("capacity").with(Data.LOAD);
      case "contains" -> contains(self, first, call);
      case "containsAll" -> containsAll(self, call);
      case "indexOf" -> new Num(self.indexOf(first), Val.Origin.COUNTER);
      case "get" ->
          isIndex(first, size)
              ? self.get(Operands.position(first, 0, size))
              : Operands.opaque(call);
      case "getFirst", "first", "element" -> size == 0 ? Operands.opaque(call) : self.get(0);
      case "getLast", "last" -> size == 0 ? Operands.opaque(call) : self.get(size - 1);
      case "peek", "peekFirst" -> Operands.first(self.elements());
      case "peekLast" -> Operands.last(self.elements());
      case "iterator", "listIterator", "spliterator" -> new Cursor(self);
      case "descendingIterator" -> new Cursor(self.view(reversed(self.elements())));
      case "reversed" -> Sequence.list(reversed(self.elements()));
      case "stream", "parallelStream" -> Sequence.stream(self.elements());
      case "toArray", "clone" -> Sequence.list(self.elements());
      case "forEach" -> Streams.call(self.elements(), call);
      case "subList" -> {
        int end = Operands.position(call.argument(1), size, size);
        yield self.view(self.elements().subList(Operands.position(first, 0, end), end));
      }
      case "headSet", "tailSet" ->
          self.view(self.elements().stream().filter(each -> isInRange(each, call)).toList());
      default -> change(self, call);
    };
  }

  private static @Nullable Val change(Sequence self, LibraryCall call) {
    Val first = call.argument(0);
    int size = self.size();
    return switch (call.method()) {
      case "add" ->
          call.arguments().size() == 2
              ? insert(self, Operands.position(first, size, size), call.argument(1), call)
              : Val.of(add(self, first, call));
      case "offer", "put", "addLast", "offerLast", "putLast" -> Val.of(add(self, first, call));
      case "addFirst", "offerFirst", "push", "putFirst" -> insert(self, 0, first, call);
      case "addAll" ->
          Val.of(addAll(self, call.host().elements(Operands.last(call.arguments())), call));
      case "set" -> set(self, call);
      case "remove" -> call.arguments().isEmpty() ? take(self, true, call) : remove(self, first);
      case "poll", "pollFirst", "removeFirst", "pop", "take", "takeFirst" -> take(self, true, call);
      case "pollLast", "removeLast", "takeLast" -> take(self, false, call);
      case "clear" -> Val.of(self.removeIf(each -> true));
      case "removeIf" -> Val.of(self.removeIf(each -> Operands.accepts(call, each)));
      case "removeAll", "retainAll" -> {
        Sequence others = Sequence.list(Operands.elements(call, 0));
        yield Val.of(
            self.removeIf(
                each -> (others.indexOf(each) >= 0) == call.method().equals("removeAll")));
      }
      case "drainTo" -> drain(self, call);
      case "sort" -> replace(self, Order.sorted(call, first, self.elements()));
      case "replaceAll" -> replace(self, Streams.map(self.elements(), call));
      default -> null;
    };
  }

  private static boolean isIndex(Val index, int size) {
    return Operands.number(index, -1) >= 0 && Operands.number(index, -1) < size;
  }

  /**
   * Returns whether a key belongs to the head or tail of a sorted set or map that a call asks for.
   */
  static boolean isInRange(Val key, LibraryCall call) {
    boolean head = call.method().startsWith("head");
    int order = Order.natural(key, call.argument(0));
    return order == 0
        ? (call.arguments().size() > 1 ? call.argument(1).equals(Val.TRUE) : !head)
        : (order < 0) == head;
  }

  static List<Val> reversed(List<Val> values) {
    List<Val> result = new ArrayList<>(values);
    Collections.reverse(result);
    return result;
  }

  static Val replace(Sequence self, List<Val> values) {
    for (int index = 0; index < Math.min(values.size(), self.size()); index++) {
      self.set(index, values.get(index));
    }
    return Val.NULL;
  }

  private static Val contains(Sequence self, Val value, LibraryCall call) {
    if (self.indexOf(value) < 0) {
      return Operands.mayBeAmong(value, self.elements()) ? Data.of("contains", value) : Val.FALSE;
    }
    Operands.found(call, value);
    return Val.TRUE;
  }

  private static Val containsAll(Sequence self, LibraryCall call) {
    List<Val> missing =
        Operands.elements(call, 0).stream().filter(each -> self.indexOf(each) < 0).toList();
    return !missing.isEmpty()
            && missing.stream().allMatch(each -> Operands.mayBeAmong(each, self.elements()))
        ? Data.of("contains", missing)
        : Val.of(missing.isEmpty());
  }

  private static boolean add(Sequence self, Val value, LibraryCall call) {
    boolean added = self.add(value);
    if (added) {
      call.host().stores(self, value, call.op());
    } else {
      Operands.found(call, value);
    }
    return added;
  }

  @CanIgnoreReturnValue
  static boolean addAll(Sequence self, List<Val> values, LibraryCall call) {
    int before = self.size();
    for (Val value : values) {
      if (self.add(value)) {
        call.host().stores(self, value, call.op());
      }
    }
    return self.size() > before;
  }

  private static Val insert(Sequence self, int index, Val value, LibraryCall call) {
    self.insert(index, value, () -> {});
    call.host().stores(self, value, call.op());
    return Val.TRUE;
  }

  /** The length of an array is not known, so it grows to the index; an unknown index appends. */
  private static Val set(Sequence self, LibraryCall call) {
    int index =
        Operands.position(
            call.argument(0), self.size(), Math.max(self.size(), Operands.MOST_ELEMENTS));
    while (self.size() <= index) {
      self.insert(self.size(), Val.NULL, () -> {});
    }
    Val before = self.get(index);
    self.set(index, call.argument(1));
    call.host().stores(self, call.argument(1), call.op());
    return before;
  }

  private static Val remove(Sequence self, Val value) {
    return self.kind() == Sequence.Kind.LIST && value instanceof Num && isIndex(value, self.size())
        ? self.removeAt(Operands.position(value, 0, self.size()))
        : Val.of(self.remove(value));
  }

  private static Val take(Sequence self, boolean head, LibraryCall call) {
    if (self.size() == 0 && (call.method().startsWith("take") || !call.arguments().isEmpty())) {
      call.host().awaitUntil(() -> self.size() > 0);
    }
    if (self.size() == 0) {
      return call.method().startsWith("poll") ? Val.NULL : Operands.opaque(call);
    }
    return self.removeAt(head ? 0 : self.size() - 1);
  }

  private static @Nullable Val drain(Sequence self, LibraryCall call) {
    if (!(call.argument(0) instanceof Sequence target)) {
      return null;
    }
    int count = Operands.position(call.argument(1), self.size(), self.size());
    for (int moved = 0; moved < count; moved++) {
      addAll(target, List.of(self.removeAt(0)), call);
    }
    return Num.size(count);
  }
}
