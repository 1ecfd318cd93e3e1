package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Notes the columns that code tests for equality with a value of the record. As a mark, such a
 * column only remembers the last record.
 */
public record RememberedIds(FactCollector facts) implements CallObserver, FlowTracker {
  private static final Set<String> EQUALITY = Set.of("equals", "equalsIgnoreCase");

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public void observe(Invocation call) {
    if (EQUALITY.contains(call.method()) && !call.arguments().isEmpty()) {
      List<AbstractValue> sides =
          Stream.concat(call.receiver().stream(), call.arguments().stream()).toList();
      compared(sides.getFirst(), sides.getLast(), call.state());
    }
  }

  @Override
  public Optional<AbstractValue> compared(AbstractValue left, AbstractValue right, State state) {
    note(left, right, state);
    note(right, left, state);
    return Optional.empty();
  }

  /** A test for the next number, as in {@code stored + 1 == given}, also stops older records. */
  private void note(AbstractValue stored, AbstractValue given, State state) {
    List<Check> reads = Checks.among(stored.sources(), state);
    if (!reads.isEmpty()
        && ValueOrigins.of(given, state).parts().contains(Origin.RECORD)
        && Computed.operandsOf(List.of(stored), state).findAny().isEmpty()) {
      Check read = reads.getLast();
      read.column().ifPresent(column -> facts.trace().meanings().equates(read.site(), column));
    }
  }
}
