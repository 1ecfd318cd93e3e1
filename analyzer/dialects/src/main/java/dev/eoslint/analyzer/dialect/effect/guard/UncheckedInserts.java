package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.stream.Stream;

/** Notes the inserts that fail if a retry gets to them. */
public final class UncheckedInserts {

  private UncheckedInserts() {}

  /**
   * Notes a write that a unique key rejects in a retry.
   *
   * @param columns the columns that may be part of a unique key
   */
  public static void note(
      Rejection rejection, Store table, List<String> columns, Invocation insert) {
    StoreLog.rejects(rejection, insert);
    if (KafkaTransactions.surround(insert)) {
      boolean afterLookup =
          Checks.made(insert.state()).stream()
              .filter(check -> !check.site().equals(insert.site()))
              .map(Check::store)
              .anyMatch(table.names().isEmpty() ? table::mayBe : table::is);
      boolean marksEvent =
          Stream.concat(table.names().stream(), columns.stream())
              .anyMatch(UncheckedInserts::identifiesEvent);
      StoreLog.insertsUnchecked(
          new CallMeanings.UncheckedInsert(rejection, marksEvent, afterLookup), insert);
    }
  }

  private static boolean identifiesEvent(String name) {
    return Guess.EVENT_ID.matches(name)
        || IdempotencyNames.isInbox(name)
        || IdempotencyNames.holdsPositions(name);
  }
}
