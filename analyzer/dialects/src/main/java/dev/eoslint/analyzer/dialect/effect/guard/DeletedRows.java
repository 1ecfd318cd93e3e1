package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rows that a delete removes. Those that it is given by a query are described by that query.
 *
 * @param criteria the tests that they pass; none if they are not known
 * @param operands the origins of each value that the delete is given
 * @param found whether a query of the same store has found them
 */
record DeletedRows(List<Criterion> criteria, List<ValueOrigins> operands, boolean found) {
  private static final String ID = "id";

  /** Whether they include the row that an earlier attempt has inserted. */
  enum Match {
    NO,
    DOUBTFUL,
    /** Nothing is seen to speak against it. */
    YES
  }

  static DeletedRows of(
      Store store, String call, List<Criterion> criteria, List<AbstractValue> values, State state) {
    List<ValueOrigins> origins = values.stream().map(it -> ValueOrigins.of(it, state)).toList();
    boolean byIdentity = criteria.stream().allMatch(each -> each.column().equals(ID));
    Optional<Check> query =
        Checks.among(Sources.ofAll(values, state), state).stream()
            .filter(read -> byIdentity && read.store().is(store))
            .reduce((earlier, later) -> later);
    if (query.isPresent()) {
      Check rows = query.get();
      return new DeletedRows(ownOf(rows.selection().criteria(), rows.call()), origins, true);
    }
    // Another row may hold the id that the first attempt has generated.
    boolean recalled = origins.stream().anyMatch(it -> it.parts().contains(Origin.STORED));
    return new DeletedRows(
        byIdentity && recalled ? List.of() : ownOf(criteria, call), origins, false);
  }

  /**
   * Drops a statement's test of an id, which may be that of a relation, as in {@code r.shop.id}.
   */
  private static List<Criterion> ownOf(List<Criterion> criteria, String call) {
    return criteria.stream()
        .filter(each -> !each.column().equals(ID) || call.endsWith("ById"))
        .toList();
  }

  Match match(Replacements.NewRow row, State state) {
    if (operands.stream().anyMatch(ValueOrigins::changesOnRetry)) {
      return Match.NO;
    }
    return criteria.stream()
        .map(criterion -> match(criterion, row, state))
        .min(Comparator.naturalOrder())
        .orElse(Match.YES);
  }

  private Match match(Criterion criterion, Replacements.NewRow row, State state) {
    Optional<AbstractValue> value = row.valueOf(criterion.column());
    boolean isNull = value.filter(AbstractValue.Null.class::isInstance).isPresent();
    if (criterion.operator() == Operator.NULL) {
      return isNull || value.isEmpty() ? Match.YES : Match.DOUBTFUL;
    } else if (criterion.operator() == Operator.NOT_NULL) {
      return isNull ? Match.NO : Match.YES;
    } else if (isNull
        || value.filter(it -> ValueOrigins.of(it, state).changesOnRetry()).isPresent()) {
      return Match.NO;
    } else if (criterion.operator() == Operator.OTHER) {
      // One bound purges old rows. Two may enclose the new ones.
      long bounds = operands.stream().filter(ValueOrigins::isOfRecord).count();
      return bounds > 1 ? Match.DOUBTFUL : Match.NO;
    }
    boolean wanted = criterion.operator() == Operator.IN;
    Optional<String> constant = value.flatMap(it -> StoredConstants.of(it, state));
    if (constant.isPresent() && !criterion.constants().isEmpty()) {
      if (criterion.constants().contains(constant.get()) != wanted) {
        return Match.NO;
      }
      // The row may have moved on to another status before the retry.
      return IdempotencyNames.isStatus(criterion.column()) ? Match.DOUBTFUL : Match.YES;
    }
    return criterion.isOfKey()
            && value.filter(it -> KeyValues.differ(criterion, it, state)).isEmpty()
        ? Match.YES
        : Match.DOUBTFUL;
  }
}
