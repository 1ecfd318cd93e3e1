package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The facade through which the simulator creates and reads the values of the library models, such
 * as lists, maps and the records of a poll, and waits for a future or publisher.
 */
public final class Values {
  private Values() {}

  /** Returns a future that ends as the answer of {@code fallback} does if {@code future} fails. */
  public static Val recovered(PendingResult future, Function<Failure, Val> fallback) {
    return Futures.orElse(future, fallback);
  }

  public static Aggregate list(List<Val> elements) {
    return Sequence.list(elements);
  }

  public static Val optional(Val content) {
    return Sequence.optional(content);
  }

  public static Aggregate map(Map<Val, Val> entries) {
    Table table = new Table(false);
    entries.forEach(table::put);
    return table;
  }

  /** Returns a map or set that other code fills. */
  public static Val filledElsewhere(Data content) {
    return new WaitingEntries(content);
  }

  /** Returns the content of a modelled map, in its order. */
  public static Optional<Map<Val, Val>> entries(Val value) {
    if (!(value instanceof Table table)) {
      return Optional.empty();
    }
    Map<Val, Val> found = new LinkedHashMap<>();
    table.entries().forEach(entry -> found.put(entry.key(), entry.value()));
    return Optional.of(found);
  }

  /** Returns the {@code ConsumerRecords} of a poll. */
  public static Aggregate polled(List<Rec> records) {
    return new Batch(List.copyOf(records));
  }

  /** Returns the content of an atomic variable. */
  public static Optional<Cell> flag(Val value) {
    return value instanceof Cell cell ? Optional.of(cell) : Optional.empty();
  }

  /**
   * Waits for a promise or runs a publisher, and returns its last value; any other value as it is.
   *
   * @throws Thrown with the failure itself, not wrapped
   */
  @CanIgnoreReturnValue
  public static Val await(Val value, Host host) {
    if (value instanceof PendingResult promise) {
      host.await(promise);
      if (promise.failure().isPresent()) {
        throw new Thrown(promise.failure().get());
      }
      return promise.result();
    }
    return value instanceof Publisher publisher ? Operands.last(Signals.all(publisher)) : value;
  }

  /** Returns the key of a map's entry, and any other element as it is. */
  public static Val keyOf(Val element) {
    return element instanceof Entry entry ? entry.key() : element;
  }
}
