package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Building blocks for the model checker's reactive operators. They make a simulated publisher from
 * values, run a function for each item, gather all items, or catch the error signal.
 */
final class Signals {
  private Signals() {}

  static Publisher just(Val value) {
    return out -> out.accept(value);
  }

  static Publisher of(List<Val> values) {
    return values::forEach;
  }

  static List<Val> all(Publisher source) {
    List<Val> items = new ArrayList<>();
    source.subscribe(items::add);
    return items;
  }

  /** Returns what a function has answered with as a publisher. */
  static Publisher flat(Val value, Host host) {
    return value instanceof Publisher publisher
        ? publisher
        : out -> out.accept(Values.await(value, host));
  }

  /** Runs {@code step} for each item, as the round of a loop. */
  static Publisher each(Publisher source, LibraryCall call, BiConsumer<Val, Consumer<Val>> step) {
    return out ->
        source.subscribe(item ->
            call.host()
                .forElement(
                    item,
                    () -> {
                      step.accept(item, out);
                      return Val.NULL;
                    }));
  }

  /** Runs a source to its end, and goes on with what {@code next} makes of all its items. */
  static Publisher gathered(Publisher source, Function<List<Val>, Publisher> next) {
    return out -> next.apply(all(source)).subscribe(out);
  }

  /** Runs a source and returns its own failure. One from further down the chain is thrown on. */
  static Optional<Failure> failureOf(Publisher source, Consumer<Val> out) {
    boolean[] downstream = {false};
    try {
      source.subscribe(item -> {
        downstream[0] = true;
        out.accept(item);
        downstream[0] = false;
      });
      return Optional.empty();
    } catch (Thrown thrown) {
      if (downstream[0]) {
        throw thrown;
      }
      return Optional.of(thrown.failure());
    }
  }

  /** Drops the answer of a query that finds nothing, for which a {@code Mono} is empty. */
  static Publisher found(Publisher source, LibraryCall call) {
    return out ->
        source.subscribe(item -> {
          if (!isAbsent(item, call)) {
            out.accept(item);
          }
        });
  }

  static boolean isAbsent(Val item, LibraryCall call) {
    return item instanceof Data data
        && data.is(Data.ANSWER)
        && !data.is(Data.SCALAR)
        && !Operands.holds(call, data);
  }
}
