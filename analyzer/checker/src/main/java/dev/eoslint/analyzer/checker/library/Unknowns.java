package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates calls on a symbolic value whose methods show it to be a collection, an {@code Optional}
 * or a reactive chain. So the lambda in {@code order.items().forEach(...)} runs although the model
 * checker does not know the list.
 */
final class Unknowns {
  private Unknowns() {}

  static @Nullable Val call(Data data, LibraryCall call) {
    if (call.op().type().startsWith("org.apache.kafka.streams.kstream")) {
      return null;
    } else if (isReactive(call)) {
      return Chains.call(Signals.just(data), call);
    }
    boolean optional = call.type().startsWith("Optional");
    if (optional && data.is(Data.NO) && call.method().equals("get")) {
      return Optionals.call(data, /* present= */ false, call);
    }
    Val answer = data.is(Data.ANSWER) ? ofAnswer(data, call) : null;
    if (answer != null) {
      return answer;
    }
    return switch (call.method()) {
      case "isPresent" -> data;
      case "isEmpty" -> optional ? data.not() : null;
      case "get" -> optional ? data : null;
      case "orElseThrow" -> Optionals.call(data, !data.is(Data.NO), call);
      case "ifPresent", "ifPresentOrElse", "orElseGet" -> decided(data, call);
      case "map", "flatMap", "filter" -> {
        if (!Operands.hasFunction(call)) {
          yield null;
        }
        yield optional || (data.is(Data.ANSWER) && !call.type().endsWith("Stream"))
            ? decided(data, call)
            : staged(data, call);
      }
      case "forEach", "forEachOrdered", "forEachRemaining" -> {
        // The function may be that of a map, which takes a key and a value.
        call.host()
            .elements(data)
            .forEach(
                each -> call.host().forElement(each, () -> Operands.apply(call, 0, each, each)));
        yield Val.NULL;
      }
      case "stream", "parallelStream" ->
          call.arguments().isEmpty() ? Sequence.stream(call.host().elements(data)) : null;
      case "iterator" -> new Cursor(Sequence.list(call.host().elements(data)));
      case "anyMatch", "allMatch", "noneMatch", "collect", "mapToObj", "mapToLong", "mapToInt" ->
          Streams.call(call.host().elements(data), call);
      default -> null;
    };
  }

  private static boolean isReactive(LibraryCall call) {
    return switch (call.type()) {
      case "Mono", "Flux", "Uni", "Multi" -> true;
      default -> ReactiveOperator.of(call.method()).is(ReactiveOperator.Trait.TELLING);
    };
  }

  private static @Nullable Val ofAnswer(Data answer, LibraryCall call) {
    return switch (call.method()) {
      case "isEmpty" -> answer.not();
      case "orElse" -> isNothing(call.argument(0)) ? answer : decided(answer, call);
      // The elements that the search has found are those of this record.
      case "contains", "containsKey" ->
          answer.is(Data.YES) && Data.of("", call.arguments()).records() == answer.records()
              ? answer
              : null;
      // An iterator needs a position, or a loop over it would not end.
      case "iterator" -> null;
      default ->
          LibraryMethod.SAME_ANSWER.has(call.method())
                  || LibraryMethod.TELLS_ANSWER.has(call.method())
                  || LibraryMethod.UNWRAPS_ANSWER.has(call.method())
              ? answer
              : null;
    };
  }

  private static boolean isNothing(Val value) {
    return value.equals(Val.NULL) || value.equals(Val.FALSE) || Operands.number(value, 1) == 0;
  }

  private static @Nullable Val decided(Data data, LibraryCall call) {
    return Optionals.call(data, Operands.holds(call, data), call);
  }

  /**
   * Without a type it may be a stream, an {@code Optional} or a {@code Mono}, which only data can
   * go on as.
   */
  private static @Nullable Val staged(Data data, LibraryCall call) {
    List<Val> items = call.host().elements(data);
    if (call.type().endsWith("Stream") || items.size() != 1 || call.method().equals("filter")) {
      return call.type().endsWith("Stream") || items.size() != 1
          ? Streams.call(items, call)
          : Data.of("filter", data, Operands.apply(call, 0, data));
    }
    Val result = Operands.apply(call, 0, data);
    return result instanceof Publisher || result instanceof Data
        ? result
        : Data.of(call.method(), data, result);
  }
}
