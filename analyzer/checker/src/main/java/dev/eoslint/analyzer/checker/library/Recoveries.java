package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Literal;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Simulates the reactive operators that see, end or retry a failure, such as {@code doOnError},
 * {@code onErrorResume} and {@code retry}, for the model checker.
 */
final class Recoveries {
  private static final int MOST_RETRIES = 3;

  private Recoveries() {}

  /** Ends the table of operators: one that is not known leaves the chain as it is. */
  static Publisher operator(Kind kind, Publisher source, LibraryCall call) {
    int last = Math.max(0, call.arguments().size() - 1);
    Val filter = last == 0 ? Val.NULL : call.argument(0);
    return switch (kind) {
      case RESUME ->
          onFailure(
              source,
              filter,
              call,
              failure -> Signals.flat(Operands.apply(call, last, failure), call.host()));
      case RESUME_WITH_VALUE ->
          onFailure(source, filter, call, failure -> Signals.just(call.argument(last)));
      case RESUME_EMPTY ->
          onFailure(source, call.argument(0), call, failure -> Signals.of(List.of()));
      case CONTINUE ->
          onFailure(
              source,
              filter,
              call,
              failure -> {
                // The items after the one that failed would go on, which this does not model.
                call.host().doubts(call.op());
                return out -> Operands.apply(call, last, failure, Data.named("item"));
              });
      case MAP_ERROR ->
          onFailure(
              source,
              filter,
              call,
              failure -> {
                throw new Thrown(Operands.failure(Operands.apply(call, last, failure)));
              });
      case ON_ERROR ->
          onFailure(
              source,
              filter,
              call,
              failure -> failAfter(() -> Operands.apply(call, last, failure), failure));
      case RETRY ->
          call.argument(0) instanceof Sources.Retries retries
              ? retry(source, retries.count(), !retries.filtered(), call.host())
              : retry(source, call.argument(0), call.method().equals("retry"), call.host());
      case FINALLY, AFTER_TERMINATE ->
          out -> {
            PendingResult ran =
                Futures.attempt(() -> {
                  source.subscribe(out);
                  return Val.NULL;
                });
            Operands.apply(call, 0, Data.named("signal").with(Data.OPAQUE));
            Futures.outcome(ran);
          };
      case ON_TERMINATE ->
          out -> {
            List<Val> items = new ArrayList<>();
            Optional<Failure> failure = Signals.failureOf(source, items::add);
            Values.await(
                Operands.apply(
                    call,
                    0,
                    Operands.last(items),
                    failure.isPresent() ? failure.get() : Val.NULL,
                    Val.FALSE),
                call.host());
            if (failure.isPresent()) {
              throw new Thrown(failure.get());
            }
            items.forEach(out);
          };
      default -> {
        if (Operands.hasFunction(call) && !ReactiveOperator.of(call.method()).is(Trait.NEUTRAL)) {
          call.host().doubts(call.op());
        }
        yield source;
      }
    };
  }

  static Publisher failAfter(Runnable code, Failure failure) {
    code.run();
    throw new Thrown(failure);
  }

  static Publisher onFailure(
      Publisher source, Val filter, LibraryCall call, Function<Failure, Publisher> fallback) {
    return out ->
        Signals.failureOf(source, out)
            .ifPresent(failure -> {
              if (!matches(filter, failure, call)) {
                throw new Thrown(failure);
              }
              List<Val> items = Signals.all(fallback.apply(failure));
              call.host().handled(call.op());
              items.forEach(out);
            });
  }

  /** A filter is a predicate or a class, which is known only if it comes as its name. */
  private static boolean matches(Val filter, Failure failure, LibraryCall call) {
    if (filter instanceof Literal literal) {
      return !(literal.value() instanceof String type)
          || failure.is(Exceptions.nameOf(type.replace(".class", "")));
    }
    return Operands.holds(
        call,
        call.host().isFunction(filter)
            ? call.host().apply(filter, List.of(failure), call.op())
            : Data.of("matches", filter, failure));
  }

  static Publisher onItemOrFailure(Publisher source, LibraryCall call) {
    boolean peeks = call.method().equals("invoke") || call.method().equals("call");
    return out -> {
      PendingResult ran = Futures.attempt(() -> Values.await(source, call.host()));
      Val result =
          Values.await(Operands.apply(call, 0, ran.result(), Futures.failureOf(ran)), call.host());
      if (ran.failure().isPresent() && !peeks) {
        call.host().handled(call.op());
      }
      out.accept(peeks ? Futures.outcome(ran) : result);
    };
  }

  /** Returns a source that starts again after a failure; {@code certain} if none is excluded. */
  static Publisher retry(Publisher source, Val count, boolean certain, Host host) {
    return out -> {
      for (int left = Operands.position(count, MOST_RETRIES, MOST_RETRIES); left > 0; left--) {
        if (Signals.failureOf(source, out).isEmpty()) {
          return;
        } else if (!certain) {
          host.guessesRetry();
        }
      }
      source.subscribe(out);
    };
  }
}
