package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Num;
import dev.eoslint.analyzer.knowledge.library.ReactiveFactory;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the calls that start a reactive chain: the static methods of Reactor, such as {@code
 * Mono.just}, and the {@code createFrom}, {@code combine} and {@code join} of Mutiny.
 */
final class Sources {
  private Sources() {}

  /** The intermediate object that Mutiny's static methods, such as {@code createFrom()}, return. */
  private record Factory() implements Model {
    @Override
    public @Nullable Val answer(LibraryCall call) {
      return call.arguments().isEmpty()
              && (call.method().equals("all")
                  || call.method().equals("concatenating")
                  || call.method().equals("merging"))
          ? this
          : create(call);
    }
  }

  /**
   * A {@code Retry} of Reactor.
   *
   * @param filtered whether a function chooses the failures that it retries
   */
  record Retries(Val count, boolean filtered) implements Model {
    @Override
    public Val answer(LibraryCall call) {
      return switch (call.method()) {
        case "maxAttempts" -> new Retries(call.argument(0), filtered);
        case "filter", "modifyErrorFilter" -> new Retries(count, /* filtered= */ true);
        default -> this;
      };
    }
  }

  static @Nullable Val create(LibraryCall call) {
    if (call.type().equals("Retry")) {
      return call.op().type().contains("resilience4j")
          ? null
          : new Retries(call.argument(0), Operands.hasFunction(call));
    }
    return switch (call.method()) {
      case "createFrom", "createBy", "combine", "join" -> new Factory();
      default -> source(call);
    };
  }

  private static @Nullable Publisher source(LibraryCall call) {
    Host host = call.host();
    return switch (ReactiveFactory.of(call.method())) {
      case JUST -> Signals.of(call.arguments());
      case ITEMS ->
          out ->
              (host.isFunction(call.argument(0))
                      ? host.elements(supplied(call))
                      : Operands.spread(call))
                  .forEach(out);
      case ITEM -> out -> out.accept(supplied(call));
      case NULL_ITEM -> Signals.just(Val.NULL);
      case EMPTY, NEVER -> Signals.of(List.of());
      case DELAY -> Signals.just(Num.constant(0));
      case JUST_OR_EMPTY, CALLABLE -> out -> emitUnlessNull(supplied(call), out);
      case RUNNABLE -> out -> Operands.apply(call, 0);
      case FUTURE -> out -> emitUnlessNull(Values.await(supplied(call), host), out);
      case ITERABLE -> out -> host.elements(supplied(call)).forEach(out);
      case DEFER, FROM -> out -> Signals.flat(supplied(call), host).subscribe(out);
      case ERROR ->
          out -> {
            throw new Thrown(Operands.failure(supplied(call)));
          };
      case CREATE ->
          call.type().equals("Flux")
              ? null
              : out -> {
                PendingResult sink = new PendingResult();
                Operands.apply(call, 0, sink);
                out.accept(Values.await(sink, host));
              };
      case CONCAT, MERGE ->
          out -> Operands.spread(call).forEach(each -> Signals.flat(each, host).subscribe(out));
      case WHEN -> out -> Operands.spread(call).forEach(each -> Values.await(each, host));
      case ZIP -> out -> out.accept(zipped(call));
      default -> null;
    };
  }

  private static Val zipped(LibraryCall call) {
    Host host = call.host();
    List<Val> sources =
        call.argument(0) instanceof Aggregate all ? all.elements() : call.arguments();
    List<Val> results =
        sources.stream()
            .filter(each -> !host.isFunction(each))
            .map(each -> Values.await(each, host))
            .toList();
    Val combiner = Operands.last(call.arguments());
    return host.isFunction(combiner)
        ? host.apply(combiner, results, call.op())
        : Sequence.list(results);
  }

  /** Returns the first argument, or what it supplies if it is a function. */
  static Val supplied(LibraryCall call) {
    return call.host().isFunction(call.argument(0)) ? Operands.apply(call, 0) : call.argument(0);
  }

  private static void emitUnlessNull(Val value, Consumer<Val> out) {
    if (value instanceof Sequence optional && optional.kind() == Sequence.Kind.OPTIONAL) {
      optional.elements().forEach(out);
    } else if (!value.equals(Val.NULL)) {
      out.accept(value);
    }
  }
}
