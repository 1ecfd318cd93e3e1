package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the marks in a key-value store that the processing removes again, so that a retry does not
 * meet them.
 */
final class Releases {

  private final Map<Check, Store> keys = new HashMap<>();
  private final Set<Check> undoneByAbort = new HashSet<>();
  private final Set<Check> locks = new HashSet<>();

  /**
   * Remembers the key of a check. Two keys of which nothing is known would seem equal, so it needs
   * a known part.
   */
  void addCheck(Check check, Invocation call) {
    if (check.store().domain().equals(Optional.of(FailureDomain.KEY_VALUE_STORE))
        && (!check.store().names().isEmpty()
            || !(call.argumentOrOpaque(0).asValue() instanceof Value.Unknown))) {
      keys.put(check, keyOf(call));
    }
  }

  void addDelete(Check check, Invocation delete) {

    if (keyOf(delete).is(keys.getOrDefault(check, Store.unknown()))) {
      if (delete.frame().isIn(KafkaTransactions.AfterAbort.class)) {
        undoneByAbort.add(check);
      } else if (check.kind() == Check.Kind.CLAIM && alwaysRuns(delete, check)) {
        locks.add(check);
      }
    }
  }

  boolean isUndoneByAbort(Check check) {
    return undoneByAbort.contains(check);
  }

  /**
   * A claim that is given up after a success too is a lock. One that only a failure gives up is
   * left to the model checker.
   */
  boolean isLock(Check check) {
    return locks.contains(check);
  }

  private static Store keyOf(Invocation call) {
    return StoredReads.placeOf(FailureDomain.KEY_VALUE_STORE, List.of(call.argumentOrOpaque(0)));
  }

  /**
   * Returns whether a {@code finally} block deletes a key under no condition but those on that key,
   * as whether it is still held.
   */
  private static boolean alwaysRuns(Invocation delete, Check claim) {
    List<Site> onKey =
        Checks.guardsOf(delete).stream()
            .filter(guard -> guard.check().store().equals(claim.store()))
            .map(Guard::condition)
            .toList();
    for (CallStack.Enclosing level : CallStack.around(delete.site(), delete.frame())) {
      if (level.statement() instanceof Statement.If choice
          && onKey.stream().noneMatch(choice.site()::contains)) {
        return false;
      } else if (level.isInFinally()) {
        return true;
      }
    }
    return false;
  }
}
