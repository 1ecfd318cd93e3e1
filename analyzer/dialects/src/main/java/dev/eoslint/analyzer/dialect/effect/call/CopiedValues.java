package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.origin.StoredRead;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a run that stores the old value of one place in another, and overwrites the first. Its
 * retry copies the new value, so the old one is lost.
 */
public final class CopiedValues {
  private record Copied(Check read) implements PathFact {}

  /** A read whose answer the run has since made stale. */
  private record Overwritten(Check read) implements PathFact {}

  /** Labels a value of a row that was read as a whole. */
  private record Picked(Check read) implements StoredRead {}

  private CopiedValues() {}

  /**
   * Returns the label for a column that the code takes from {@code row}; none if no query gave it.
   */
  public static Set<Integer> picked(AbstractValue row, String column, State state) {
    return Checks.among(row.sources(), state).stream()
        .reduce((earlier, later) -> later)
        .filter(query -> query.column().isEmpty())
        .map(query -> Set.of(state.addFact(new Picked(query.ofColumn(column, query.kind())))))
        .orElseGet(Set::of);
  }

  /** Returns a test for the reads of a column, in any row. */
  public static Predicate<Check> column(Store table, String name) {
    String column = WriteDetails.columnName(name);
    return read ->
        read.store().is(table)
            && read.column().map(WriteDetails::columnName).filter(column::equals).isPresent();
  }

  /** Notes the columns that a statement copies without the program reading them. */
  public static void noteCopies(Store table, List<String> columns, Invocation statement) {
    Check row = Check.of(Check.Kind.LOOKUP, statement.method(), table, statement);
    columns.forEach(name -> note(new Copied(row.ofColumn(name, row.kind())), statement.state()));
  }

  /**
   * Notes that a place gets a new content, and returns whether that completes such a run.
   *
   * @param place tells the reads of that place
   * @param content the values that the content is made of
   */
  public static boolean completes(
      Predicate<Check> place, List<AbstractValue> content, State state) {
    Set<Integer> sources = Sources.ofAll(content, state);
    List<Check> copied =
        Stream.concat(
                Computed.readsIn(AbstractValue.derivedFrom(sources), state).stream(),
                sources.stream()
                    .flatMap(id -> state.statuses(id, Picked.class).stream())
                    .map(Picked::read))
            .filter(place.negate())
            .toList();
    copied.forEach(read -> note(new Copied(read), state));
    Stream.of(
            Checks.made(state).stream(),
            state.allStatuses(Picked.class).stream().map(Picked::read),
            state.allStatuses(Computed.Operand.class).stream().map(Computed.Operand::column))
        .flatMap(reads -> reads)
        .filter(place)
        .toList()
        .forEach(read -> note(new Overwritten(read), state));
    return state.allStatuses(Copied.class).stream().map(Copied::read).anyMatch(place)
        || state.allStatuses(Overwritten.class).stream()
            .map(Overwritten::read)
            .anyMatch(copied::contains);
  }

  private static void note(PathFact fact, State state) {
    if (!state.allStatuses(fact.getClass()).contains(fact)) {
      state.addFact(fact);
    }
  }
}
