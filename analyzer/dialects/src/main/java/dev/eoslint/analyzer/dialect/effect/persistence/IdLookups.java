package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.FinderName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The lookups by id that come before a save into the same table.
 *
 * @param field the field that holds the id
 */
record IdLookups(Store table, String field, Invocation save) {

  /** These take the id, though their names do not say so. */
  private static final Set<String> UNNAMED = Set.of("find", "get", "findByIdOptional");

  /** Returns whether one has found no row on each way to the save. */
  boolean haveMissed() {
    return Checks.missed(table, save).filter(this::isById).isPresent();
  }

  /** Returns whether {@code entity} is the row that one has found, where it is no new object. */
  boolean haveFound(AbstractValue entity) {
    List<AbstractValue> rows =
        entity.alternatives().stream().filter(AbstractValue.Opaque.class::isInstance).toList();
    return rows.size() == 1
        && Checks.among(rows.get(0).sources(), save.state()).stream()
            .filter(check -> check.column().isEmpty())
            .reduce((earlier, later) -> later)
            .filter(this::isById)
            .isPresent();
  }

  /**
   * Returns whether there is one, and no lookup by other criteria can find the saved row.
   *
   * @param isStable whether the row has a property with a value that a retry has too
   */
  boolean areAllThatMayFind(Predicate<String> isStable) {
    List<Check> made =
        Checks.made(save.state()).stream()
            .filter(check -> check.column().isEmpty() && check.store().is(table))
            .toList();
    return made.stream().anyMatch(this::isById)
        && made.stream()
            .filter(check -> !isById(check))
            .noneMatch(check ->
                criteriaOf(check).findAny().isEmpty() || criteriaOf(check).anyMatch(isStable));
  }

  private boolean isById(Check check) {
    return check.store().is(table)
        && (UNNAMED.contains(methodOf(check))
            || criteriaOf(check)
                .anyMatch(name -> name.equals("Id") || name.equalsIgnoreCase(field)));
  }

  /** Returns the properties that the name of a finder lists. */
  private static Stream<String> criteriaOf(Check check) {
    return FinderName.criteriaOf(check.call()).stream();
  }

  private static String methodOf(Check check) {
    return Words.afterLastDot(check.call());
  }
}
