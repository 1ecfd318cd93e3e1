package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a stream collector, such as {@code Collectors.groupingBy(...)}. It
 * keeps the call that made it, and builds the collection or map from that when a simulated stream
 * ends.
 */
record Collector(LibraryCall call) implements Val {
  static final Val IDENTITY = Data.named("Function.identity");

  static @Nullable Val create(LibraryCall call) {
    return LibraryNames.COLLECTORS.has(call.method()) ? new Collector(call) : null;
  }

  /** One that is not modelled, such as {@code joining}, makes data of all the elements. */
  static Val collect(Val collector, List<Val> items) {
    return collector instanceof Collector known
        ? known.of(items)
        : Data.of("collect", collector, Sequence.list(items));
  }

  private Val of(List<Val> items) {
    return switch (call.method()) {
      case "toSet", "toUnmodifiableSet" -> new Sequence(Sequence.Kind.SET, items);
      case "toCollection" ->
          new Sequence(
              Operands.apply(call, 0) instanceof Sequence made ? made.kind() : Sequence.Kind.LIST,
              items);
      case "toMap", "toUnmodifiableMap", "toConcurrentMap" -> toMap(items);
      case "groupingBy", "groupingByConcurrent", "partitioningBy" -> grouped(items);
      case "mapping" ->
          collect(call.argument(1), items.stream().map(each -> part(0, each)).toList());
      case "collectingAndThen" -> Operands.apply(call, 1, collect(call.argument(0), items));
      case "counting" -> Num.size(items.size());
      case "maxBy" -> Sequence.optional(Operands.last(Order.sorted(call, call.argument(0), items)));
      case "minBy" ->
          Sequence.optional(Operands.first(Order.sorted(call, call.argument(0), items)));
      default -> Sequence.list(items);
    };
  }

  private Val part(int function, Val item) {
    return call.argument(function).equals(IDENTITY) ? item : Operands.applyTo(call, function, item);
  }

  private Val toMap(List<Val> items) {
    Table table = new Table(false);
    for (Val item : items) {
      Val key = part(0, item);
      Val value = part(1, item);
      table.put(
          key,
          table.has(key) && call.arguments().size() > 2
              ? Operands.apply(call, 2, table.get(key), value)
              : value);
    }
    return table;
  }

  private Val grouped(List<Val> items) {
    boolean splits = call.method().equals("partitioningBy");
    Map<Val, List<Val>> groups = new LinkedHashMap<>();
    if (splits) {
      groups.put(FALSE, new ArrayList<>());
      groups.put(TRUE, new ArrayList<>());
    }
    for (Val item : items) {
      Val key = splits ? Val.of(Operands.accepts(call, item)) : Operands.key(part(0, item));
      groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(item);
    }
    Table table = new Table(false);
    groups.forEach((key, group) ->
        table.put(
            key,
            call.arguments().size() > 1
                ? collect(Operands.last(call.arguments()), group)
                : Sequence.list(group)));
    return table;
  }
}
