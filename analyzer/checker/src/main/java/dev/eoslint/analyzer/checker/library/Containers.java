package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the constructors and static helpers of collections, maps and arrays, such as {@code new
 * ArrayList<>()} and {@code List.of(...)}, and returns the model checker's models of them.
 */
final class Containers {
  private Containers() {}

  static @Nullable Val create(LibraryCall call) {
    return switch (LibraryNames.TYPES.meaningOf(call.type())) {
      case "[]" -> call.method().equals("of") ? Sequence.list(call.arguments()) : null;
      case "List" -> sequence(Sequence.Kind.LIST, call);
      case "ArrayDeque" -> sequence(Sequence.Kind.QUEUE, call);
      case "PriorityQueue", "PriorityBlockingQueue" -> sequence(Sequence.Kind.PRIORITY_QUEUE, call);
      case "Set" -> sequence(Sequence.Kind.SET, call);
      case "TreeSet", "ConcurrentSkipListSet" -> sequence(Sequence.Kind.SORTED_SET, call);
      case "Map" -> table(false, call);
      case "TreeMap", "ConcurrentSkipListMap" -> table(true, call);
      case "SimpleEntry", "SimpleImmutableEntry" ->
          new Entry(call.argument(0), call.argument(1), null);
      case "Collections" -> helper(call);
      default -> null;
    };
  }

  /** Tells a collection to copy from a capacity or a comparator, which are settings at most. */
  private static boolean copies(LibraryCall call) {
    return call.argument(0) instanceof Aggregate
        || (call.argument(0) instanceof Data data
            && (data.records() != 0 || data.is(Data.ANSWER) || call.method().equals("copyOf")));
  }

  private static @Nullable Val sequence(Sequence.Kind kind, LibraryCall call) {
    return switch (call.method()) {
      case "of" -> new Sequence(kind, call.arguments());
      case "<init>", "copyOf" -> copy(kind, call);
      default -> null;
    };
  }

  private static Val copy(Sequence.Kind kind, LibraryCall call) {
    Sequence created = new Sequence(kind, List.of());
    boolean varargs =
        call.method().startsWith("new")
            && (call.arguments().size() > 1 || !(call.argument(0) instanceof Aggregate));
    List<Val> copied = !varargs && copies(call) ? Operands.elements(call, 0) : List.of();
    Sequences.addAll(created, varargs ? call.arguments() : copied, call);
    return created;
  }

  private static @Nullable Val table(boolean sorted, LibraryCall call) {
    Table table = new Table(sorted);
    switch (call.method()) {
      case "<init>", "copyOf", "newHashMap", "newLinkedHashMap", "newConcurrentMap", "emptyMap" -> {
        if (copies(call)) {
          Tables.putAll(table, call.argument(0), call);
        }
      }
      case "of", "singletonMap" -> {
        for (int index = 0; index + 1 < call.arguments().size(); index += 2) {
          table.put(call.argument(index), call.argument(index + 1));
        }
      }
      case "ofEntries" -> Tables.putAll(table, Sequence.list(Operands.spread(call)), call);
      case "entry" -> {
        return new Entry(call.argument(0), call.argument(1), null);
      }
      case "newKeySet" -> {
        return new Sequence(Sequence.Kind.SET, List.of());
      }
      default -> {
        return null;
      }
    }
    return table;
  }

  private static @Nullable Val helper(LibraryCall call) {
    Val first = call.argument(0);
    return switch (call.method()) {
      case "emptyList", "singletonList" -> Sequence.list(call.arguments());
      case "emptySet", "singleton" -> new Sequence(Sequence.Kind.SET, call.arguments());
      case "newSetFromMap" -> new Sequence(Sequence.Kind.SET, List.of());
      case "asList" ->
          first instanceof Data && call.arguments().size() == 1
              ? first
              : Sequence.list(Operands.spread(call));
      case "stream" -> Sequence.stream(Operands.elements(call, 0));
      case "newArrayList", "newLinkedList" -> copy(Sequence.Kind.LIST, call);
      case "newHashSet", "newConcurrentHashSet" -> copy(Sequence.Kind.SET, call);
      case "emptyMap", "singletonMap", "newHashMap", "newLinkedHashMap", "newConcurrentMap" ->
          table(false, call);
      case "partition" -> Sequence.list(chunks(Operands.elements(call, 0), call.argument(1)));
      case "isEmpty" -> first instanceof Aggregate all ? Val.of(all.elements().isEmpty()) : null;
      case "isNotEmpty" ->
          first instanceof Aggregate all ? Val.of(!all.elements().isEmpty()) : null;
      case "getLast" -> Operands.last(Operands.elements(call, 0));
      case "max" -> Operands.last(Order.sorted(call, call.argument(1), Operands.elements(call, 0)));
      case "min" ->
          Operands.first(Order.sorted(call, call.argument(1), Operands.elements(call, 0)));
      case "sort" ->
          first instanceof Sequence list
              ? Sequences.replace(list, Order.sorted(call, call.argument(1), list.elements()))
              : null;
      case "addAll" ->
          first instanceof Sequence list
              ? Val.of(
                  Sequences.addAll(
                      list, call.arguments().subList(1, call.arguments().size()), call))
              : null;
      default ->
          call.method().startsWith("unmodifiable") || call.method().startsWith("synchronized")
              ? first
              : null;
    };
  }

  /** Splits elements into lists of a size; into one list if that is not known. */
  static List<Val> chunks(List<Val> elements, Val size) {
    int length = Math.max(1, Operands.position(size, elements.size(), elements.size()));
    List<Val> chunks = new ArrayList<>();
    for (int start = 0; start < elements.size(); start += length) {
      chunks.add(Sequence.list(elements.subList(start, Math.min(elements.size(), start + length))));
    }
    return chunks;
  }
}
