package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the lookups that may miss each row which the code inserts after them. The model checker
 * only knows which fields of the record a row holds, and not in which columns or in what form.
 */
final class MissedMarks {
  private final Map<Place, String> columns = new HashMap<>();
  private final Set<Place> finding = new HashSet<>();

  /** Compares an inserted row with the lookups of its store on this path. */
  void add(Store store, Replacements.NewRow row, State state) {
    for (Check lookup : Checks.made(state)) {
      if (lookup.isLookup() && lookup.store().is(store)) {
        Place place = new Place(lookup.site(), lookup.path());
        lookup.selection().criteria().stream()
            .filter(test -> mayFail(test, row.valueOf(test.column()), state))
            .findFirst()
            .ifPresentOrElse(
                test -> columns.putIfAbsent(place, test.column()), () -> finding.add(place));
      }
    }
  }

  /** Returns why a lookup may not find its mark, once all code has run. */
  Optional<String> doubtOf(Place lookup) {
    return Optional.ofNullable(columns.get(lookup))
        .filter(_ -> !finding.contains(lookup))
        .map(
            "the lookup may miss the row that is stored after it, since '%s' may differ"
                ::formatted);
  }

  /**
   * Returns whether a stored value may fail a test. A column that is left out has its default, and
   * a range of the time of the insert holds the row only for a while.
   */
  private static boolean mayFail(Criterion test, Optional<AbstractValue> value, State state) {
    if (test.operator() == Operator.IN
        && IdempotencyNames.isStatus(test.column())
        && !test.isOfKey()) {
      return value
          .flatMap(it -> StoredConstants.of(it, state))
          .filter(test.constants()::contains)
          .isEmpty();
    }
    return (test.isOfKey() || test.operator() == Operator.OTHER)
        && value
            .filter(stored ->
                stored instanceof AbstractValue.Null
                    || ValueOrigins.of(stored, state).changesOnRetry()
                    || KeyValues.differ(test, stored, state))
            .isPresent();
  }
}
