package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates {@code java.util.stream} (not Kafka Streams) for the model checker. Unlike in a real
 * stream, each stage runs at once for all elements.
 */
final class Streams {
  private Streams() {}

  static @Nullable Val create(LibraryCall call) {
    return switch (call.method()) {
      case "of", "empty" -> Sequence.stream(Operands.spread(call));
      case "ofNullable" -> Sequence.stream(Sequence.optional(call.argument(0)).elements());
      case "stream" -> Sequence.stream(Operands.elements(call, 0));
      case "concat" -> Sequence.stream(flat(call.arguments(), call));
      case "range", "rangeClosed" -> Sequence.stream(range(call));
      default -> null;
    };
  }

  private static List<Val> range(LibraryCall call) {
    if (!(call.argument(0) instanceof Num from && call.argument(1) instanceof Num to)) {
      return List.of(Operands.opaque(call));
    }
    long end = to.value() + (call.method().equals("range") ? 0 : 1);
    return LongStream.range(from.value(), end)
        .limit(Operands.MOST_ELEMENTS)
        .<Val>mapToObj(each -> new Num(each, Val.Origin.COUNTER))
        .toList();
  }

  static @Nullable Val call(List<Val> items, LibraryCall call) {
    List<Val> next = stage(items, call);
    return next == null ? end(items, call) : Sequence.stream(next);
  }

  static @Nullable List<Val> stage(List<Val> items, LibraryCall call) {
    int size = items.size();
    return switch (call.method()) {
      case "map", "mapToObj", "mapToLong", "mapToInt", "mapToDouble" -> map(items, call);
      case "flatMap" -> flat(map(items, call), call);
      case "filter" -> items.stream().filter(each -> Operands.accepts(call, each)).toList();
      case "takeWhile" -> items.stream().takeWhile(each -> Operands.accepts(call, each)).toList();
      case "dropWhile" -> items.stream().dropWhile(each -> Operands.accepts(call, each)).toList();
      case "peek" -> {
        items.forEach(each -> Operands.applyTo(call, 0, each));
        yield items;
      }
      case "limit" ->
          items.subList(
              0,
              Operands.position(call.host().limit(call.argument(0), call.op().site()), size, size));
      case "skip" -> items.subList(Operands.position(call.argument(0), 0, size), size);
      case "distinct" -> new Sequence(Sequence.Kind.SET, items).elements();
      case "sorted" -> Order.sorted(call, call.argument(0), items);
      case "boxed", "parallel", "sequential", "unordered", "stream" -> items;
      default -> null;
    };
  }

  private static @Nullable Val end(List<Val> items, LibraryCall call) {
    return switch (call.method()) {
      case "forEach", "forEachOrdered" -> {
        items.forEach(each -> Operands.applyTo(call, 0, each));
        yield Val.NULL;
      }
      case "toList", "toArray" -> Sequence.list(items);
      case "iterator" -> new Cursor(Sequence.list(items));
      case "collect" -> Collector.collect(call.argument(0), items);
      case "count" -> Num.size(items.size());
      case "findFirst", "findAny" -> Sequence.optional(Operands.first(items));
      case "max" -> Sequence.optional(Operands.last(Order.sorted(call, call.argument(0), items)));
      case "min" -> Sequence.optional(Operands.first(Order.sorted(call, call.argument(0), items)));
      case "anyMatch" -> Val.of(items.stream().anyMatch(each -> Operands.accepts(call, each)));
      case "allMatch" -> Val.of(items.stream().allMatch(each -> Operands.accepts(call, each)));
      case "noneMatch" -> Val.of(items.stream().noneMatch(each -> Operands.accepts(call, each)));
      case "reduce" -> reduce(items, call);
      default -> null;
    };
  }

  static List<Val> map(List<Val> items, LibraryCall call) {
    return items.stream().map(each -> Operands.applyTo(call, 0, each)).toList();
  }

  private static List<Val> flat(List<Val> collections, LibraryCall call) {
    return collections.stream().flatMap(each -> call.host().elements(each).stream()).toList();
  }

  static Val reduce(List<Val> items, LibraryCall call) {
    boolean seeded = call.arguments().size() > 1;
    Val result = seeded ? call.argument(0) : Operands.first(items);
    for (Val item : seeded || items.isEmpty() ? items : items.subList(1, items.size())) {
      Val sofar = result;
      result =
          call.host().forElement(item, () -> Operands.apply(call, seeded ? 1 : 0, sofar, item));
    }
    return seeded ? result : Sequence.optional(result);
  }
}
