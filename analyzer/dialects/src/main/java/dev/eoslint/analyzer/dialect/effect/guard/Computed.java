package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.origin.StoredRead;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Labels a value that is calculated from stored values, to recognise a read-modify-write. */
public record Computed(List<Check> operands) implements StoredRead {

  /** Labels a stored value on which no duplicate check is based. */
  public record Operand(Check column) implements StoredRead {}

  /** A field of a loaded object that was set to a value calculated from itself. */
  public record Accumulated(Check column) implements PathFact {}

  /** Returns the fields of loaded objects that the code has changed by some amount. */
  public static Stream<Check> accumulated(State state) {
    return state.allStatuses(Accumulated.class).stream().map(Accumulated::column);
  }

  /** Returns the reads whose answers flow into {@code value}, those of an exact place last. */
  public static List<Check> readsIn(AbstractValue value, State state) {
    List<Check> reads = new ArrayList<>(Checks.among(value.sources(), state));
    for (int source : new TreeSet<>(value.sources())) {
      state.statuses(source, Operand.class).forEach(read -> reads.add(read.column));
    }
    return reads;
  }

  /** Returns the label for the result of arithmetic; none if no stored value flows into it. */
  public static Set<Integer> label(AbstractValue result, State state) {
    List<Check> operands = readsIn(result, state);
    return operands.isEmpty() ? Set.of() : Set.of(state.addFact(new Computed(operands)));
  }

  /** Returns the reads from which any of {@code values} is calculated. */
  public static Stream<Check> operandsOf(Collection<AbstractValue> values, State state) {
    return Sources.ofAll(values, state).stream()
        .flatMap(source -> state.statuses(source, Computed.class).stream())
        .flatMap(computed -> computed.operands.stream());
  }
}
