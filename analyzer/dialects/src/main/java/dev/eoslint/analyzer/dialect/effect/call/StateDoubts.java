package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.GuardLedger;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Keeps the reasons why overwrites that a retry gets to may not leave the same state. */
public final class StateDoubts {
  private record Doubt(String reason, BooleanSupplier guarded) {}

  private final GuardLedger ledger;
  private final Map<Place, Doubt> doubts = new HashMap<>();
  private final StatusWorkers workers = new StatusWorkers();

  StateDoubts(GuardLedger ledger) {
    this.ledger = ledger;
  }

  /** Notes a reason, without a final period, against a write in a Kafka transaction. */
  public void add(String reason, Invocation write) {
    if (KafkaTransactions.surround(write)) {
      doubts.putIfAbsent(
          Place.of(write.site(), write.frame()), new Doubt(reason, ledger.isGuarded(write)));
    }
  }

  /** Doubts a write of {@code content} to a place if it completes a {@link CopiedValues copy}. */
  public void ofCopy(Predicate<Check> place, List<AbstractValue> content, Invocation write) {
    if (KafkaTransactions.surround(write)
        && CopiedValues.completes(place, content, write.state())) {
      add("the run copies a stored value and overwrites it, so a retry copies the new one", write);
    }
  }

  /** Doubts a write that gives a column a value from which other code moves it on. */
  public void ofStatus(Store store, String column, Operand value, Invocation write) {
    againstStatus(store, column, value, write).ifPresent(reason -> add(reason, write));
  }

  /** Returns the reason of {@link #ofStatus}, without noting it. */
  public Optional<String> againstStatus(
      Store store, String column, Operand value, Invocation write) {
    if (!KafkaTransactions.surround(write)) {
      return Optional.empty();
    }
    return StatusUse.valuesOf(value)
        .flatMap(status -> workers.of(store, column, status, write.frame()).stream())
        .findFirst()
        .map(place ->
            "other code (%s) takes the row by its '%s' and moves it on, and a retry sets it back"
                .formatted(place.briefly(), column));
  }

  /** Returns the reason against a write that no duplicate check guards. All code must have run. */
  Optional<String> about(Place write) {
    return Optional.ofNullable(doubts.get(write))
        .filter(doubt -> !doubt.guarded.getAsBoolean())
        .map(Doubt::reason);
  }
}
